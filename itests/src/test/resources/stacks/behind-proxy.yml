# An application on the proxy's network and on its own.
version: "3.9"
services:
  app:
    image: ghcr.io/example/blog:5
    networks: [front, back]
    environment:
      DB_HOST: db
      DB_PORT: 3306
    deploy:
      replicas: 2
      labels:
        traefik.enable: "true"
        traefik.http.services.app.loadbalancer.server.port: 2368
  db:
    image: mariadb:11
    networks:
      back:
        aliases: [mysql, database]
    volumes:
      - /srv/blog/db:/var/lib/mysql
networks:
  front:
    external: true
    name: public
  back:
    driver: overlay
    attachable: true
