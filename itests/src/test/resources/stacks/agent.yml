# An agent on each node, found by its tasks' names.
version: "3.9"
services:
  agent:
    image: portainer/agent:2.21.0
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - /var/lib/docker/volumes:/var/lib/docker/volumes
    networks: [agents]
    deploy:
      mode: global
      placement:
        constraints: [node.platform.os == linux]
  server:
    image: portainer/portainer-ce:2.21.0
    command: -H tcp://tasks.agent:9001 --tlsskipverify
    ports: ["9443:9443", "9000:9000"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    networks: [agents]
    deploy:
      mode: replicated
      replicas: 1
      labels: [osmia.docker-socket=viewer]
networks:
  agents:
    attachable: true
