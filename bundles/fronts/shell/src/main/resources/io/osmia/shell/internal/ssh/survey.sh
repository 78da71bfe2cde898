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
for program in apt-get dnf dockerd podman ip nft rsync restic tar wg; do
    ! command -v $program >/dev/null || echo "has=$program"
done
[ ! -S /run/docker.sock ] || echo has=dockerd
certificate=/var/lib/osmia/certificates/swarm-node.crt
[ ! -e $certificate ] || echo "certificate=$(base64 <$certificate | tr -d '\n')"
# The bridges of engines have the same private addresses on all machines.
ip -o -4 address show scope global up 2>/dev/null |
    awk '$2 !~ /^(docker|podman|cni|br-|osm|virbr|lx.br|veth)/ { sub("/.*", "", $4); print "address=" $4 }'
