services:
  db:
    image: postgres
    environment: {VERSION: "${VERSION:-1}"}
    ports: ["5432:5432"]
    volumes: ["rows:/var/lib/postgresql/data"]
    deploy:
      restart_policy: {condition: on-failure}
      update_config: {order: start-first, failure_action: rollback}
volumes:
  rows:
