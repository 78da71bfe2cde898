# Subnets, options, names and labels of networks.
version: "3.9"
services:
  app:
    image: example/app
    networks: [default, sealed, tuned]
networks:
  default:
    labels: [tier=front]
  sealed:
    internal: true
    driver_opts:
      encrypted: ""
  tuned:
    name: tuned-network
    driver_opts:
      com.docker.network.driver.mtu: 1400
    ipam:
      config:
        - subnet: 10.213.7.0/24
