# Capabilities, limits, name servers and logging.
version: "3.9"
services:
  vpn:
    image: example/vpn
    cap_add: [net_raw, NET_ADMIN, CAP_SYS_MODULE]
    cap_drop: [ALL]
    sysctls:
      net.ipv4.ip_forward: 1
    ulimits:
      nproc: 65535
      memlock: {soft: -1, hard: -1}
      nofile: {soft: 20000, hard: 40000}
    dns: 192.0.2.53
    dns_search: [example.org, example.net]
    extra_hosts:
      - "machine:host-gateway"
      - "db:192.0.2.7"
    logging:
      driver: json-file
      options: {max-size: 10m, max-file: "3", tag: "{{.Name}}"}
  quiet:
    image: example/app
    sysctls: [net.core.somaxconn=1024]
    logging:
      options: {max-size: 1m}
