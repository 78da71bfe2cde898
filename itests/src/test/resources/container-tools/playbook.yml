# ContainerToolsIT runs this twice. It gives the variables image and host, the number of a node.
- hosts: localhost
  gather_facts: false
  vars:
    prefix: "ansible{{ host }}"
  module_defaults:
    community.docker.docker_container:
      image: "{{ image }}"
      command: nc -ll -p 80 -e hostname
      labels:
        com.docker.swarm.constraints: "{{ ['node==n' ~ host] | to_json }}"
  tasks:
    - community.docker.docker_network:
        name: "{{ prefix }}-front"
    - community.docker.docker_network:
        name: "{{ prefix }}-back"
        internal: true
        attachable: false
        labels: {team: shop}
        ipam_config: [{subnet: "10.7{{ host }}.1.0/24"}]
    - community.docker.docker_volume:
        name: "{{ prefix }}"
        labels: {team: shop}
    - community.docker.docker_container:
        name: "{{ prefix }}-plain"
    - community.docker.docker_container:
        name: "{{ prefix }}-db"
        hostname: db
        networks: [{name: "{{ prefix }}-back", aliases: [store], ipv4_address: "10.7{{ host }}.1.9"}]
        volumes: ["{{ prefix }}:/data"]
    - community.docker.docker_container:
        name: "{{ prefix }}-web"
        hostname: web
        networks: [{name: "{{ prefix }}-front"}, {name: "{{ prefix }}-back"}]
        published_ports: ["8071:80"]
        exposed_ports: ["81"]
        env: {MODE: test}
        etc_hosts: {far: 10.1.1.1}
        dns_search_domains: [test]
        mounts: [{type: bind, source: /etc/passwd, target: /passwd, read_only: true}]
        tmpfs: ["/run:size=1m"]
        capabilities: [NET_ADMIN]
        ulimits: ["nofile:1000:2000", "nproc:9000:9000"]
        memory: 64M
        restart_policy: unless-stopped
        stop_signal: SIGKILL
        comparisons: {networks: strict, etc_hosts: strict, labels: strict}
