# Who can decrypt each cluster's secrets. Replace the placeholders with the output of `age-keygen -y`.
creation_rules:
  - path_regex: clusters/production\.sops\.yaml$
    age: OPERATOR_RECIPIENT,CONTROLLER_RECIPIENT
  - path_regex: clusters/staging\.sops\.yaml$
    age: DEVELOPER_RECIPIENT,OPERATOR_RECIPIENT,CONTROLLER_RECIPIENT
