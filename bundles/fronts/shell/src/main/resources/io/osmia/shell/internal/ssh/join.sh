#!/bin/sh
# Prepares the first start of the node, and waits for it. The token comes on standard input.   usage: join docker|podman WORD...
engine=$1
shift
if [ ! -e /var/lib/osmia/certificates/swarm-node.crt ]; then
    if [ "$engine" = docker ]; then
        [ -S /run/docker.sock ] && ! command -v dockerd >/dev/null || systemctl --quiet enable --now docker.service || [ -S /run/docker.sock ]
    else
        systemctl --quiet enable --now podman.socket
        # A node prefers Docker.
        if command -v dockerd >/dev/null && ! grep -qs -e --executor /etc/default/osmia; then
            set -- --executor podman "$@"
        fi
    fi
fi
exec flock /run/osmia-install.lock osmia node join "$@"
