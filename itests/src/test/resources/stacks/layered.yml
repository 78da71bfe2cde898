# Without a version, and with a second file that overrides this one.
services:
  web:
    image: example/app:1
    command: serve --debug
    environment: [MODE=development, KEPT=1]
    ports: ["8080:80", "8443:443"]
    volumes: ["./files:/srv", "/var/log/app:/log"]
    logging:
      driver: json-file
      options: {max-size: 1m}
    deploy:
      labels: {a: base, b: base}
      placement:
        constraints: [node.role == worker]
