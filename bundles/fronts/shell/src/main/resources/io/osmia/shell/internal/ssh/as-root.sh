#!/bin/sh
# Runs another script as root. Its output begins after a marker.   usage: as-root CODE NAME [ARG...]
sudo=
if [ "$(id -u)" != 0 ]; then
    sudo='sudo -n'
    $sudo true </dev/null || {
        echo '(log in as root, or let this user run sudo with no password)' >&2
        exit 1
    }
fi
printf '\nosmia-begins\n'
exec $sudo env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/osmia/bin LC_ALL=C.UTF-8 \
    OSMIA_HOST= SWARM_SOCKET=/var/lib/osmia/osmia.sock sh -euc "$@"
