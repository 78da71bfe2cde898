# Health checks.
version: "3.9"
services:
  shell:
    image: nginx
    healthcheck:
      test: wget -qO- 127.0.0.1 || exit 1
      interval: 30s
      timeout: 2500ms
      retries: 5
      start_period: 1m
  list:
    image: redis
    healthcheck:
      test: [CMD, redis-cli, ping]
  disabled:
    image: redis
    healthcheck:
      disable: true
  slower:
    image: redis
    healthcheck:
      interval: 1h
