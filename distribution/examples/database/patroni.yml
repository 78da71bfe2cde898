scope: db
# The virtual address outlasts the members, which get new addresses when they restart.
etcd3: {hosts: "etcd:2379", use_proxies: true}
restapi: {listen: "0.0.0.0:8008"}
postgresql:
  listen: 0.0.0.0:5432
  data_dir: /data/pg
  bin_dir: /usr/lib/postgresql/17/bin
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
  basebackup: {checkpoint: fast}
  pg_hba: [local all all peer, host all all all scram-sha-256, host replication all all scram-sha-256]
# Patroni reads this part only for a new database. Change it later with 'patronictl edit-config'.
bootstrap:
  initdb: [data-checksums]
  dcs:
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    failsafe_mode: true
    synchronous_mode: quorum
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      # Without max_slot_wal_keep_size, the others keep their log for a member that cannot catch up, until their disks are full.
      parameters: {hot_standby_feedback: "on", wal_keep_size: 1GB, max_slot_wal_keep_size: 4GB}
