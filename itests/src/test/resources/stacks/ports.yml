# Short and long ports, UDP, ranges, and no published number.
version: "3.9"
services:
  dns:
    image: coredns/coredns
    ports:
      - 22:22
      - "5353:53/udp"
      - "5353:53"
      - 9153
      - "7000-7002:8000-8002"
      - "127.0.0.1:8181:8181"
      - target: 8443
    deploy:
      labels: {osmia.port-addresses: "127.0.0.1:8181"} # docker drops the address of the port
  peers:
    image: example/peer
    deploy:
      endpoint_mode: dnsrr
