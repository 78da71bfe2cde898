#!/bin/sh
# Prints the addresses at which a machine accepts or refuses a connection.   usage: reach SSH_PORT ADDRESS...
ssh_port=$1
shift
for address; do
    for port in 4242 "$ssh_port"; do
        # shellcheck disable=SC2016 # the inner shell expands its arguments
        if error=$(timeout 3 bash -c ': </dev/tcp/$0/$1' "$address" "$port" 2>&1) || [ "${error%refused}" != "$error" ]; then
            echo "$address"
            break
        fi
    done
done
