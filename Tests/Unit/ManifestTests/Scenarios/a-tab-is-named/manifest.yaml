apiVersion: matriarch/v1
nodes:
	a: 1
