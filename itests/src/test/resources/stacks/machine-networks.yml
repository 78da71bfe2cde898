# The networks host and bridge.
version: "3.9"
services:
  exporter:
    image: prom/node-exporter
    networks: [machine]
    deploy:
      mode: global
  bridged:
    image: example/app
    networks: [bridge, default]
networks:
  machine:
    external:
      name: host
  bridge:
    external: true
