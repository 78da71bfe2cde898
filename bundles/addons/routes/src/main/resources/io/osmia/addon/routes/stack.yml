# The stack "routes". To change it:  osmia route stack >routes.yml;  osmia route enable --stack routes.yml
services:
  proxy:
    image: traefik:v3.8
    command:
      - --entrypoints.web.address=:80
      - --entrypoints.web.http.redirections.entrypoint.to=:443
      - --entrypoints.web.http.redirections.entrypoint.priority=99999 # below the CA's challenge
      - --entrypoints.websecure.address=:443
      - --entrypoints.web.transport.respondingTimeouts.readTimeout=12h # the longest upload
      - --entrypoints.websecure.transport.respondingTimeouts.readTimeout=12h
      - --entrypoints.web.proxyProtocol.trustedIPs=240.111.0.0/16 # the nodes tell the addresses of IPv6 clients
      - --entrypoints.websecure.proxyProtocol.trustedIPs=240.111.0.0/16
      - --providers.file.directory=/run/secrets/traefik
      - --providers.providersThrottleDuration=200ms
      - --providers.swarm.exposedByDefault=false
      - --entrypoints.metrics.address=127.0.0.1:8082 # where the node reads the requests and errors of each route
      - --metrics.prometheus.entryPoint=metrics
      - --metrics.prometheus.addRoutersLabels=true
      - --metrics.prometheus.addServicesLabels=false
      - --metrics.prometheus.addEntryPointsLabels=false
      - --metrics.prometheus.buckets=1
      - --ping
      - --global.checkNewVersion=false
    ports:
      - {published: 80, target: 80, name: preserve-source}
      - {published: 443, target: 443, name: preserve-source}
    networks: [default] # add the networks of services that have Traefik's own labels
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    secrets:
      - {source: traefik, target: traefik/routes.yml}
    sysctls: {net.ipv4.tcp_tw_reuse: "1"} # each request has its own connection to a task
    healthcheck: {test: [CMD, wget, -qO-, "http://127.0.0.1:8080/ping"], interval: 3s, start_period: 1m}
    stop_grace_period: 15s
    deploy:
      mode: global
      update_config: {order: start-first, failure_action: rollback}
      labels: {osmia.docker-socket: viewer, osmia.route.proxy: "true", routes.revision: "3"}

  # Answers the CA's HTTP challenges, which Traefik cannot do for another client.
  challenge:
    image: nginx:1.30-alpine
    command: nginx -c /challenge.conf
    configs: [{source: challenge, target: /challenge.conf}]
    secrets: [challenge]
    deploy:
      replicas: 2
      labels: {osmia.min-running: "1"}

secrets:
  traefik: {driver: acme, driver_opts: {content: traefik, challenge: "http://routes_challenge"}}
  challenge: {driver: acme, driver_opts: {content: nginx}}

configs:
  challenge:
    content: |
      daemon off;
      events {}
      http { access_log off; server { include /run/secrets/challenge; location / { return 404; } } }
