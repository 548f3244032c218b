apiVersion: matriarch/v1
kind: Policy
