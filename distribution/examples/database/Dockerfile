FROM docker.io/library/debian:13-slim
RUN apt-get update && apt-get upgrade --yes \
    && apt-get install --yes --no-install-recommends postgresql-17 patroni python3-etcd etcd-server etcd-client \
    && rm -rf /var/lib/apt/lists/* \
    && install -d -o postgres -g postgres /data
COPY --chown=postgres start patroni.yml /
ENV LANG=C.UTF-8 PATRONICTL_CONFIG_FILE=/patroni.yml
USER postgres
