# Policies for updates, rollbacks and restarts.
version: "3.9"
services:
  careful:
    image: example/app
    deploy:
      replicas: 6
      update_config:
        parallelism: 2
        delay: 10s
        order: start-first
        failure_action: rollback
        monitor: 30s
        max_failure_ratio: 0.3
      rollback_config:
        parallelism: 0
      restart_policy:
        condition: on-failure
        delay: 5s
        max_attempts: 3
        window: 2m
  cron:
    image: example/app
    deploy:
      replicas: 0
      restart_policy: {condition: none}
  delayed:
    image: example/app
    deploy:
      update_config: {order: stop-first}
      restart_policy: {delay: 0s}
  always:
    image: example/app
    restart: unless-stopped
  thrice:
    image: example/app
    restart: on-failure:3
  never:
    image: example/app
    restart: "no"
