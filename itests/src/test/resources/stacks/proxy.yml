# A proxy that reads labels through the socket, with ports in mode host.
version: "3.9"
services:
  traefik:
    image: traefik:v3.1
    command:
      - --providers.swarm.network=public
      - --entrypoints.web.address=:80
    ports:
      - {target: 443, published: 443, mode: host}
      - {target: 80, published: 80, protocol: tcp, mode: host}
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - certificates:/letsencrypt
    networks: [public]
    deploy:
      mode: global
      placement:
        constraints: [node.role == manager]
      labels:
        - traefik.enable=true
        - traefik.http.routers.api.rule=Host(`proxy.example.org`) && PathPrefix(`/api`)
        - traefik.http.middlewares.auth.basicauth.users=admin:$$apr1$$abc$$def
volumes:
  certificates:
networks:
  public:
    external: true
