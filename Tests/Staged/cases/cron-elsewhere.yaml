# pg_cron among the extensions of the application's database. It can only be made in the database that
# cron.database_name names, and Spilo has made it in postgres.
right: Before an apply it is said where pg_cron lives, or how a job reaches another database.
before.yaml: {}
cluster.yaml: { postgres: { databases: { shop: { extensions: [pg_cron] } } } }
world: { applied: before.yaml }
run: sh -c 'matriarch validate cluster.yaml; matriarch plan cluster.yaml'
has: 'cron\.database_name|schedule_in_database|pg_cron.*database postgres'
