#!/bin/sh
# Prepares the first start of the node, and waits for it. The token comes on standard input.   usage: join WORD...
if [ ! -e /var/lib/osmia/certificates/swarm-node.crt ]; then
    if command -v dockerd >/dev/null; then
        systemctl --quiet enable --now docker.service || [ -S /run/docker.sock ]
    elif [ ! -S /run/docker.sock ]; then
        systemctl --quiet enable --now podman.socket
    fi
fi
exec flock /run/osmia-install.lock osmia node join "$@"
