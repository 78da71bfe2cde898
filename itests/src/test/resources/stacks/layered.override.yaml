services:
  web:
    image: example/app:2
    command: [serve]
    environment: {MODE: production}
    ports: ["8080:8080", "9090:90"]
    volumes: ["content:/srv:ro"]
    logging:
      options: {max-file: "2"}
    deploy:
      replicas: 3
      labels: [b=override]
      placement:
        constraints: [node.labels.zone == a]
  cache:
    image: redis
volumes:
  content: {}
