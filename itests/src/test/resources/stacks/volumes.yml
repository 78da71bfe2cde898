# Volumes with plugins, NFS, names and labels.
version: "3.9"
services:
  store:
    image: example/store
    volumes:
      - plain:/plain:nocopy
      - nfs:/nfs:ro
      - plugin:/plugin
      - shared:/shared
      - type: volume
        source: slot
        target: /slot
        volume:
          nocopy: true
volumes:
  plain:
    labels:
      backup: daily
  nfs:
    driver_opts:
      type: nfs
      o: addr=10.0.0.9,rw,nfsvers=4
      device: ":/export/data"
  plugin:
    driver: rexray/ebs
    driver_opts:
      size: 20
  shared:
    external: true
  slot:
    name: "data-{{.Task.Slot}}"
