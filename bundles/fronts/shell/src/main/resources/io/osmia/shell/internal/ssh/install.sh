#!/bin/sh
# Installs packages of the system, and Osmia from standard input.
#   usage: install deb|archive|none SHA256 [PACKAGE...]
kind=$1 checksum=$2
shift 2
umask 022
folder=$(mktemp -d /var/tmp/osmia.XXXXXX)
trap 'rm -rf "$folder"' EXIT
trap '' PIPE HUP
file=$folder/osmia.$kind
if [ "$kind" != none ]; then
    cat >"$file"
    echo "$checksum  $file" | sha256sum --check --status || {
        echo 'the copy of the package is incomplete; repeat the command' >&2
        exit 1
    }
fi
# An interrupted run may still be at work.
exec 9>/run/osmia-install.lock </dev/null
flock 9

# The output goes to a file, so that a lost connection does not end the package manager halfway.
logged() {
    "$@" >"$folder/log" 2>&1 9>&- || {
        tail -n 6 "$folder/log" >&2
        exit 1
    }
}

apt_install() {
    # needrestart could restart the engine, and with it the running containers.
    DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get install --yes --no-remove \
        -o DPkg::Lock::Timeout=600 -o DPkg::Options::=--force-confold "$@"
}

# wireguard-tools recommends a kernel, so WireGuard's packages come first, and without their recommendations.
apt_install_all() {
    for package; do
        shift
        case $package in
        wireguard-*) apt_install --no-install-recommends "$package" || return ;;
        *) set -- "$@" "$package" ;;
        esac
    done
    apt_install --reinstall "$@"
}

# A new machine has no lists of packages, or is just fetching them; apt does not wait for that lock.
with_apt() {
    apt_install_all "$@" && return
    for _ in $(seq 60); do
        apt-get update 2>&1 | grep 'Could not get lock' || break
        sleep 5
    done
    apt_install_all "$@"
}

unpack() {
    rm -rf /opt/osmia.new
    mkdir -p /opt/osmia.new
    logged tar -C /opt/osmia.new --strip-components=1 --no-same-owner -xzf "$file"
    logged /opt/osmia.new/bin/osmia --version
    if [ -e /opt/osmia ]; then
        cut -d - -f 1 /opt/osmia/VERSION /opt/osmia.new/VERSION | sort --check=quiet --version-sort || {
            echo 'the archive is older than /opt/osmia, and a node cannot be downgraded in place' >&2
            exit 1
        }
        rm -rf /opt/osmia.old
        cp -a /opt/osmia/conf/. /opt/osmia.new/conf
        mv /opt/osmia /opt/osmia.old
    fi
    mv /opt/osmia.new /opt/osmia
    ln -sf /opt/osmia/bin/osmia /usr/local/bin/osmia
    # The user may have edited the units.
    for unit in /opt/osmia/systemd/*.service /opt/osmia/systemd/*.d/*; do
        name=${unit#/opt/osmia/systemd/}
        if [ ! -e "/etc/systemd/system/$name" ] || cmp -s "/etc/systemd/system/$name" "/opt/osmia.old/systemd/$name"; then
            install -D -m 644 "$unit" "/etc/systemd/system/$name"
        fi
    done
    systemctl daemon-reload
    systemctl try-restart osmia || true # the caller waits for the node, and names the cause
    echo "$checksum" >/opt/osmia/SHA256
}

if [ "$kind" = deb ]; then
    name=$(dpkg-deb --field "$file" Package)
    [ "$name" = osmia ] || {
        echo "the file is the package $name, and not osmia" >&2
        exit 1
    }
    set -- "$@" "$file"
fi
# With live-restore, an upgrade of Docker stops no container.
case " $* " in *' docker.io '* | *' docker '* | *' moby-engine '*)
    mkdir -p /etc/docker
    [ -e /etc/docker/daemon.json ] || echo '{"live-restore": true}' >/etc/docker/daemon.json
    ;;
esac
if [ $# -gt 0 ]; then
    if command -v apt-get >/dev/null; then logged with_apt "$@"; else logged dnf install --assumeyes "$@"; fi
fi
case $kind in
deb) echo "$checksum" >/usr/lib/osmia/SHA256 ;;
archive) unpack ;;
esac
