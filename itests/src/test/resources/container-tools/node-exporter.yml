# ContainerToolsIT deploys this. The mount has no propagation, as in most published files.
version: "3.8"
services:
  exporter:
    image: localhost/node-exporter
    command: prometheus-node-exporter --path.rootfs=/host --collector.disable-defaults --collector.filesystem --collector.os
    volumes: ["/:/host:ro"]
    ports: [{target: 9100, published: 9100, mode: host}]
    deploy: {mode: global}
