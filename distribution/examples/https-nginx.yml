# nginx with a certificate of the cluster:
#   osmia route enable --no-proxy --email ops@example.org
#   osmia stack deploy -c https-nginx.yml site
services:
  # Its tasks wait for the certificate, so another service answers the CA.
  https:
    image: nginx:1.30-alpine
    command: nginx -c /https
    ports: ["443:443"]
    configs: [https]
    secrets: [certificate]
    labels: {osmia.on-secret-renewal: SIGHUP}
  http:
    image: nginx:1.30-alpine
    command: nginx -c /http
    ports: ["80:80"]
    configs: [http]
    secrets: [challenge]

secrets:
  certificate: {driver: acme, driver_opts: {names: shop.example.org}}
  challenge: {driver: acme, driver_opts: {content: nginx}}

configs:
  https:
    content: |
      daemon off;
      events {}
      http {
        server {
          listen 443 ssl;
          ssl_certificate /run/secrets/certificate;
          ssl_certificate_key /run/secrets/certificate;
          return 200 hello;
        }
      }
  http:
    content: |
      daemon off;
      events {}
      http {
        server {
          include /run/secrets/challenge;
          location / { return 308 https://$$host$$request_uri; }
        }
      }
