# Two web servers take uploads, a worker lists them in a database, and a cache holds nothing that matters.
# No label is needed to keep the data. It has no login, so do not leave it on a public machine.
name: photos

services:
  web:
    image: nginx:1.30-alpine
    command: sh -c "chown nobody /uploads && exec nginx -c /nginx.conf"
    configs: [{source: nginx, target: /nginx.conf}]
    ports: ["8080:80"]
    volumes: ["uploads:/uploads"]
    restart: always
    deploy: {replicas: 2}
  worker:
    image: postgres:17-trixie
    entrypoint: [sh, /worker.sh]
    configs: [{source: worker, target: /worker.sh}]
    environment: {PGHOST: db, PGUSER: postgres, PGPASSWORD: "${DB_PASSWORD:?}"}
    volumes: ["uploads:/uploads:ro"]
    init: true
    restart: always
  db:
    image: postgres:17-trixie
    environment: {POSTGRES_PASSWORD: "${DB_PASSWORD:?}"}
    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 5s}
    volumes: ["rows:/var/lib/postgresql/data"]
    restart: always
  cache:
    image: redis:7-alpine
    restart: always

volumes:
  uploads:
  rows:

configs:
  nginx:
    content: |
      daemon off; user nobody nogroup; pid /tmp/nginx.pid; events {}
      http { client_body_temp_path /tmp/body; server { root /uploads; dav_methods PUT; } }
  worker:
    content: |
      while sleep 2; do
        psql -qc 'create table if not exists photos (name text primary key)' 2>/dev/null || continue
        ls /uploads | while read -r name; do
          echo "insert into photos values (:'name') on conflict do nothing" | psql -q -v name="$$name"
        done
      done
