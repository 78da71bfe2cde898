name: shop
include: [database.yaml]

x-app: &app
  build: app
  env_file: app.env
  networks: [back]
  stop_signal: KILL

services:
  migrate:
    <<: *app
    restart: "no"
    entrypoint: /scripts/migrate
    volumes: ["./scripts:/scripts:ro"]
    depends_on:
      db.main: {condition: service_healthy}
  web:
    <<: *app
    restart: always
    container_name: storefront
    command: httpd -f -h /www
    read_only: true
    tmpfs: /tmp
    mem_limit: 256m
    cpus: 0.5
    environment:
      PATTERN: "{{ .Extension }}"
    volumes: ["uploads:/uploads", /sessions]
    healthcheck: {test: "wget -q -O- http://web/version", interval: 2s, retries: 30}
    depends_on:
      migrate: {condition: service_completed_successfully}
  worker:
    <<: *app
    restart: always
    command: sleep 100000
    links: ["db.main:store"]
    devices: ["/dev/zero:/dev/probe"]
    volumes: ["uploads:/uploads", "./spool:/spool"]
  proxy:
    image: localhost/nginx
    restart: always
    networks: [back]
    volumes: ["./nginx.conf:/etc/nginx.conf"]
    depends_on: [web]
  tune:
    image: localhost/osmia-test:1
    network_mode: host
    command: echo tuned for ${RELEASE}

networks:
  back:
    driver: bridge
    driver_opts: {com.docker.network.bridge.name: br-shop}

volumes:
  uploads:
