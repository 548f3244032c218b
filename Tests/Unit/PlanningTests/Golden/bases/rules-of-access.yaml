applied:
  postgres:
    spiloConfiguration:
      postgresql:
        pg_hba: [local all all trust, host replication x all md5]
        parameters: { log_statement: ddl, shared_buffers: 1GB }
