# Binds, relative paths, propagation and tmpfs.
version: "3.9"
services:
  monitor:
    image: gcr.io/cadvisor/cadvisor:v0.49.1
    read_only: true
    tmpfs: /run
    volumes:
      - /:/rootfs:ro,rslave
      - /var/lib/docker/:/var/lib/docker:ro
      - ./files/../files:/etc/monitor:rw
      - ~/cache:/cache
      - /scratch
      - type: bind
        source: ./files/site.conf
        target: /etc/site.conf
        read_only: true
        bind:
          propagation: shared
      - type: tmpfs
        target: /tmp
        tmpfs:
          size: 1048576
      - {type: tmpfs, target: /dev/shm}
