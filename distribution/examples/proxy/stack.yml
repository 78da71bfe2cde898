# Two versions of an application, and a proxy that sends all requests to the one that BACKEND names.
x-application: &application
  image: nginx
  configs:
    - {source: application, target: /etc/nginx/nginx.conf}

services:
  blue: *application
  green: *application
  proxy:
    image: nginx
    environment:
      BACKEND: ${BACKEND:-blue}
    configs:
      - {source: proxy, target: /etc/nginx/nginx.conf}
    ports: ["8088:80"]
    # nginx does not start while the name of its backend is unknown.
    depends_on: [blue, green]
    # With this signal nginx answers its open requests before it ends.
    stop_signal: SIGQUIT
    healthcheck:
      test: [CMD, test, -s, /run/nginx.pid]
      interval: 1s
    deploy:
      replicas: 4
      update_config: {parallelism: 1, delay: "${STEP:-10s}", order: start-first}

configs:
  application: {file: application.conf, template_driver: golang}
  proxy: {file: proxy.conf, template_driver: golang}
