# Anchors, merge keys, extensions, and keys that have no effect.
version: "3.9"
x-environment: &environment
  TZ: UTC
  MODE: worker
x-service: &service
  image: example/app
  environment: *environment
  deploy: &deploy
    replicas: 2
    restart_policy: {condition: any}
services:
  worker:
    <<: *service
    build: .
    container_name: worker
    expose: ["80"]
    links: [web]
  web:
    <<: *service
    environment:
      <<: *environment
      MODE: web
    privileged: true
    devices: ["/dev/fuse:/dev/fuse"]
    deploy:
      <<: *deploy
      replicas: 1
