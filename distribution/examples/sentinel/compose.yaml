# Redis on three machines, with failover by Sentinel. The page replicated.md of the manual explains it.
name: kv

x-task: &task
  image: redis:7-alpine
  user: redis
  init: true
  restart: always
  configs: [start]
x-members: &members
  replicas: 3
  placement: {max_replicas_per_node: 1}

services:
  redis:
    <<: *task
    command: sh /start redis
    hostname: redis-{{.Task.Slot}}
    volumes: ["redis:/data"]
    labels:
      osmia.ready: tcp://:6379
      osmia.role.primary: exec:sh -c 'redis-cli role | grep -qx master'
    deploy: *members
  sentinel:
    <<: *task
    command: sh /start sentinel
    hostname: sentinel-{{.Task.Slot}}
    volumes: ["sentinel:/data"]
    labels: {osmia.ready: "tcp://:26379"}
    deploy: *members

volumes:
  redis: {name: "${COMPOSE_PROJECT_NAME}-redis-{{.Task.Slot}}"}
  sentinel: {name: "${COMPOSE_PROJECT_NAME}-sentinel-{{.Task.Slot}}"}
configs:
  start: {file: start}
