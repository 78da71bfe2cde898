FROM docker.io/library/debian:13-slim
RUN apt-get update && apt-get install --yes --no-install-recommends keepalived && rm -rf /var/lib/apt/lists/*
CMD ["keepalived", "--dont-fork", "--log-console", "--vrrp"]
