#!/bin/sh
# Stops all tasks at a shutdown of the machine, when the node has ended. Each gets its stop signal, and SIGKILL after its grace period.
# Runs in the executor's folder.
set -u
[ "$(systemctl is-system-running)" = stopping ] || exit 0
cd tasks || exit 1
read -r this_boot </proc/sys/kernel/random/boot_id

# Whether the process PID:START runs. Its name may contain any character, so everything up to the last ")" is skipped.
alive() {
    read -r stat 2>/dev/null <"/proc/${1%:*}/stat" || return 1
    # shellcheck disable=SC2086 # splits the line into its fields
    set -- "${1#*:}" ${stat##*) }
    [ "$2" != Z ] && [ "${21}" = "$1" ]
}

# Reads the file of a task, which the class ShutdownStop writes. Fails for a task of an earlier boot.
load() {
    read -r boot signal grace supervisor process group 2>/dev/null <"$1" && [ "$boot" = "$this_boot" ]
}

send() {
    if [ -d "$group" ]; then
        # shellcheck disable=SC2046 # one argument for each process; 0 stands for one of another namespace
        kill "-$1" $(grep -rhvx --include=cgroup.procs 0 "$group") 2>/dev/null
    elif alive "$process"; then
        kill "-$1" "-${process%:*}"
    fi
}

# Sets $now to the milliseconds since the boot.
clock() {
    read -r uptime _ </proc/uptime
    now=${uptime%.*}${uptime#*.}0
}

running=
for file in */stop; do
    if load "$file"; then
        send "$signal"
        running="$running $file"
    fi
done
clock
begun=$now
while [ -n "$running" ]; do
    sleep 0.2
    clock
    files=$running running=
    for file in $files; do
        load "$file" || continue
        if ! alive "$process" || [ $((now - begun)) -ge "$grace" ]; then send KILL; fi
        # The supervisor still has to record the exit status.
        if alive "$process" || alive "$supervisor"; then running="$running $file"; fi
    done
done
