# Constraints, preferences, resources, and host names from templates.
version: "3.9"
services:
  minio:
    image: quay.io/minio/minio
    hostname: "minio-{{.Task.Slot}}"
    command: server http://minio-{1...4}/data
    environment:
      NODE: "{{.Node.Hostname}}"
    deploy:
      replicas: 4
      placement:
        max_replicas_per_node: 1
        constraints:
          - node.labels.storage == true
          - "node.role!=manager"
        preferences:
          - spread: node.labels.zone
      resources:
        limits: {cpus: "1.5", memory: 1G, pids: 200}
        reservations:
          cpus: "0.25"
          memory: 128M
          generic_resources:
            - discrete_resource_spec: {kind: gpu, value: 1}
