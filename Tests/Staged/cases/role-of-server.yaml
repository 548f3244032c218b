# The servers may write to the bucket by their role in the cloud. There are no keys.
right: Without keys, by the server's role, it works, or the answer says that it can't.
cluster.yaml: { backups: { store: { s3: { bucket: shop-backups, region: eu-central-1 } } } }
run: matriarch validate cluster.yaml
has: "role|IAM|: valid"
