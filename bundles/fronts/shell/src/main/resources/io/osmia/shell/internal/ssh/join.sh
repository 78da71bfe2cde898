#!/bin/sh
# Prepares the first start of the node, and waits for it. The token comes on standard input.   usage: join EVICT_BYTES WORD...
evict=$1
shift
if [ ! -e /var/lib/osmia/certificates/swarm-node.crt ]; then
    if command -v dockerd >/dev/null; then
        systemctl --quiet enable --now docker.service || [ -S /run/docker.sock ]
    elif [ ! -S /run/docker.sock ]; then
        systemctl --quiet enable --now podman.socket
    fi
    if [ -d /etc/osmia ]; then settings=/etc/osmia/io.osmia.space.cfg; else settings=/opt/osmia/conf/io.osmia.space.cfg; fi
    if [ "$evict" != 0 ] && ! grep -qs '^[^#]*memory.evict.bytes' $settings; then
        printf '\nmemory.evict.bytes = %s\n' "$evict" >>$settings
    fi
fi
exec flock /run/osmia-install.lock osmia node join "$@"
