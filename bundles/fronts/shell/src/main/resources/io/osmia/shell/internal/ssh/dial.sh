#!/bin/sh
# Connects standard input and output with the control socket.   usage: dial SOCKET
# Only osmia runs under sudo, so a rule of sudoers may be limited to it.
socket=$1
osmia=$(PATH=$PATH:/opt/osmia/bin command -v osmia) || {
    echo "osmia is not installed there; 'osmia node add' installs it" >&2
    exit 1
}
# shellcheck disable=SC2086 # splits the variable into address and port
set -- ${SSH_CLIENT:-}
printf '\nosmia-user %s\nosmia-client %s\n' "$(id -un)" "${1:+$1:$2}"

sudo=
if [ "$(id -u)" != 0 ] && [ ! -w "${socket:-/var/lib/osmia/osmia.sock}" ] && { [ -n "$socket" ] || [ -d /var/lib/osmia ]; }; then
    sudo='sudo -n'
fi
$sudo "$osmia" dial-stdio "$socket"
case $?$sudo in
1sudo* | 127sudo*) echo "(log in as root, or let this user run $osmia with sudo and no password)" >&2 ;;
esac
exit 1
