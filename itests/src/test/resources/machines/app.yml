# The migration has two steps. A row "hold VERSION" keeps it between them.
x-client: &client
  image: postgres
  environment: {PGHOST: db, PGUSER: postgres, PGCONNECT_TIMEOUT: "3", VERSION: "${VERSION:-1}"}
  stop_signal: SIGKILL
services:
  db:
    image: postgres
    volumes: ["rows:/var/lib/postgresql/data"]
    healthcheck: {test: pg_isready -h 127.0.0.1 -U postgres, interval: 2s, start_period: 2m}
  migrate:
    <<: *client
    depends_on: [db]
    command:
      - sh
      - -ec
      - |
        psql -c 'create table if not exists steps (id serial, step text)' -c "insert into steps (step) values ('begun $$VERSION')"
        while psql -Atc 'table steps' | grep -q "hold $$VERSION"; do sleep 1; done
        psql -c "insert into steps (step) values ('ended $$VERSION')"
    deploy:
      mode: replicated-job
      restart_policy: {condition: on-failure, max_attempts: 2}
  # It exits without its database.
  web:
    <<: *client
    depends_on:
      migrate: {condition: service_completed_successfully}
    command: [sh, -c, "while psql -qc ''; do sleep 1; done; exit 1"]
    deploy:
      replicas: 3
      labels: {osmia.update.observe: "${OBSERVE:-0s}"}
  # Version 2 fails as soon as its migration has begun.
  worker:
    <<: *client
    depends_on: [db]
    command: [sh, -c, "until [ $$VERSION = 2 ] && psql -Atc 'table steps' | grep 'begun 2'; do sleep 1; done; exit 1"]
    deploy:
      update_config: {monitor: 20s}
volumes:
  rows:
