# The application's database declares pg_cron, which can be created only in the database that cron.database_name names.
right: Before the apply, a message explains how to run jobs in other databases.
before.yaml: {}
cluster.yaml: { postgres: { databases: { shop: { extensions: [pg_cron] } } } }
world: { applied: before.yaml }
run: sh -c 'matriarch validate cluster.yaml; matriarch plan cluster.yaml'
has: 'cron\.database_name|schedule_in_database|pg_cron.*database postgres'
