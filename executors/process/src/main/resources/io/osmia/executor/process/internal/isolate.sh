#!/bin/sh
# Starts one task in its own namespaces. runc creates them; conmon records output and exit status, also while the node is
# not running.
#   isolate ID ROOT CONMON RUNC
# Runs in a mount namespace that disappears with its last process, so that no mount is left on the machine. The task is
# described by its bundle, which this script does not read.
set -u
id=$1 root=$2 conmon=$3 runc=$4
state=$root/runc
cd "$root/tasks/$id" || exit 1

# An earlier start was killed after it had created the container. The command was not started: there is no run file.
if [ -d "$state/$id" ]; then
    "$runc" --root "$state" delete --force "$id" || exit 1
    # Wait for its conmon, which would otherwise write an exit status that is not that of the command.
    wait=50
    while { read -r former || [ -n "$former" ]; } <conmon.pid && [ -d "/proc/$former" ] && [ $wait -gt 0 ]; do
        sleep 0.1
        wait=$((wait - 1))
    done
fi
rm -f "$root/exit/$id" pid conmon.pid
mkdir -p attach "$state" || exit 1

# The task sees the files of the machine; its changes go into a separate layer.
mount -t overlay overlay -o lowerdir=/,upperdir=layer/upper,workdir=layer/work bundle/rootfs || exit 1

# Reads field 22 of /proc/PID/stat: the start time in clock ticks since boot. The process name before it may contain any
# character, so everything up to the last ")" is skipped.
started() {
    read -r stat <"/proc/$1/stat" || return 1
    # shellcheck disable=SC2086 # splits the line into its fields
    set -- ${stat##*) }
    start=${20}
}

# conmon goes into the background and reports on descriptor 3 whether the container was created.
_OCI_SYNCPIPE=3 "$conmon" --api-version 1 --cid "$id" --cuuid "$id" --name "$id" --runtime "$runc" \
    --bundle "$PWD/bundle" --container-pidfile "$PWD/pid" --conmon-pidfile "$PWD/conmon.pid" \
    --exit-dir "$root/exit" --socket-dir-path "$PWD/attach" --log-path "k8s-file:$PWD/log" --log-level error \
    --runtime-arg "--root=$state" 3>&1 >/dev/null </dev/null | {
    read -r answer || answer='conmon ended'
    case $answer in
        *'"data": '[1-9]* | *'"data":'[1-9]*) ;;
        *)
            printf '%s\n' "$answer" >&2
            exit 1
            ;;
    esac
    read -r boot </proc/sys/kernel/random/boot_id
    read -r monitor <conmon.pid || [ -n "$monitor" ] || exit 1
    read -r process <pid || [ -n "$process" ] || exit 1
    started "$monitor" && monitor="$monitor $start" && started "$process" && process="$process $start" || exit 1
    printf 'supervisor=%s\nprocess=%s\nboot=%s\nwhole\n' "$monitor" "$process" "$boot" >"$root/run/$id" || exit 1
    exec "$runc" --root "$state" start "$id"
}
