FROM docker.io/library/debian:13-slim
RUN apt-get update && apt-get upgrade --yes \
    && apt-get install --yes --no-install-recommends postgresql-17 patroni python3-etcd etcd-server etcd-client locales \
    && rm -rf /var/lib/apt/lists/* \
    && install -d -o postgres -g postgres /data
# Dumps from the official image of PostgreSQL need this locale.
RUN localedef -i en_US -f UTF-8 en_US.UTF-8
# Patroni 4.0 misses the error code of Debian's etcd. It would restart the primary when a member of etcd stops, instead of asking another one.
RUN sed -i "s/= data_error\['grpc_code']/= data_error.get('grpc_code') or data_error['code']/" /usr/lib/python3/dist-packages/patroni/dcs/etcd3.py
COPY --chown=postgres start patroni.yml /
ENV LANG=C.UTF-8 PATRONICTL_CONFIG_FILE=/patroni.yml
USER postgres
