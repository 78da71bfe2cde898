#!/bin/sh
# Prints the facts of this machine as KEY=VALUE, and changes nothing.
# shellcheck disable=SC1091
[ ! -r /etc/os-release ] || . /etc/os-release
echo "system=${ID:-$(uname -s)}"
echo "release=${VERSION_ID:-}"
echo "cpu=$(uname -m)"
echo "hostname=$(uname -n)"
[ ! -d /run/systemd/system ] || echo has=systemd
[ ! -e /usr/lib/osmia/bin/osmia ] || echo has=package
[ ! -e /opt/osmia/bin/osmia ] || echo has=archive
[ -z "$(ls -A /var/lib/osmia/raft 2>/dev/null)" ] || echo has=raft
for program in apt-get dnf dockerd podman ip nft rsync restic tar git wg wireguard-go; do
    ! command -v $program >/dev/null || echo "has=$program"
done
[ ! -S /run/docker.sock ] || echo has=dockerd
[ ! -d /sys/module/wireguard ] && ! modinfo wireguard >/dev/null 2>&1 || echo has=wireguard
[ ! -e /etc/yum.repos.d/epel.repo ] || echo has=epel
restic version 2>/dev/null | sed -n 's/^restic \([0-9]*\.[0-9]*\).*/restic=\1/p'
# The checksum of the file that an earlier command has installed, unless dpkg has installed another since.
for sum in /usr/lib/osmia/SHA256 /opt/osmia/SHA256; do
    if [ -e $sum ] && [ -z "$(find /var/lib/dpkg/info/osmia.list -newer $sum 2>/dev/null)" ]; then
        printf 'build=%s\ninstalled=%s\n' "$(cat $sum)" "$(stat -c %Y $sum)"
    fi
done
certificate=/var/lib/osmia/certificates/swarm-node.crt
[ ! -e $certificate ] || echo "certificate=$(base64 <$certificate | tr -d '\n')"
# The bridges of engines have the same private addresses on all machines.
ip -o -4 address show scope global up 2>/dev/null |
    awk '$2 !~ /^(docker|podman|cni|br-|osm|virbr|lx.br|veth)/ { sub("/.*", "", $4); print "address=" $4 }'
