# PostgreSQL on three machines, with automatic failover. The page database.md of the manual explains it.
name: db

x-task: &task
  build: .
  init: true
  stop_grace_period: 1m
x-members: &members
  replicas: 3
  placement: {max_replicas_per_node: 1}

services:
  etcd:
    <<: *task
    command: sh /start etcd
    hostname: etcd-{{.Task.Slot}}
    volumes: ["etcd:/data"]
    labels: {osmia.ready: "http://:2379/health"}
    deploy: *members
  pg:
    <<: *task
    command: sh /start patroni
    hostname: pg-{{.Task.Slot}}
    environment:
      PGPASSWORD: {secret: password}
      PATRONI_RESTAPI_USERNAME: patroni
      PATRONI_RESTAPI_PASSWORD: {secret: password}
    shm_size: 1g # parallel queries need more than the default of 64 MB
    volumes: ["pg:/data"]
    networks: [default, clients]
    ports: ["${LISTEN:-127.0.0.1}:${LISTEN_PORT:-5432}:5432"]
    labels:
      osmia.ready: http://:8008/read-only?lag=16MB
      osmia.role.primary: http://:8008/primary
      osmia.role.replica: http://:8008/replica
    deploy:
      <<: *members
      labels: {osmia.port-roles: "${LISTEN_PORT:-5432}=primary"}
  dump:
    <<: *task
    command: sleep infinity
    environment: {PGPASSWORD: {secret: password}}
    volumes: ["dump:/data"]
    deploy:
      <<: *members
      replicas: 2
      labels:
        osmia.backup: "@daily"
        osmia.backup.command: pg_dumpall -h replica.pg --clean --if-exists -f /data/dump.sql

volumes:
  etcd: {name: "${COMPOSE_PROJECT_NAME:-db}-etcd-{{.Task.Slot}}"}
  pg: {name: "${COMPOSE_PROJECT_NAME:-db}-pg-{{.Task.Slot}}"}
  dump: {name: "${COMPOSE_PROJECT_NAME:-db}-dump-{{.Task.Slot}}"}
networks:
  clients:
secrets:
  password: {file: password}
