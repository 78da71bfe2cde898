#!/bin/sh
# Runs the process of one task and records its exit status, also while the node is not running.
#   supervise ID ROOT DIR N FILE{N} COMMAND [ARG...]
# The supervisor and the process have separate sessions. User input arrives as arguments and is never interpreted as shell
# code. There is no signal handler: a supervisor that is killed must not leave an exit status, because it does not know it.
set -u
id=$1 root=$2
shift 2

# Reads field 22 of /proc/PID/stat: the start time in clock ticks since boot. The process name before it may contain any
# character, so everything up to the last ")" is skipped.
identify() {
    pid=${stat%% *}
    # shellcheck disable=SC2086 # splits the line into its fields
    set -- ${stat##*) }
    pid="$pid ${20}"
}

# This subshell executes the command in the end, so process id and start time stay the same. It first writes them to the
# run file: while that file is incomplete, the command was not started. No sync to disk is necessary, because processes do
# not survive a power failure. Writing 0 to a FILE moves the writer itself into a control group, or resets its OOM score.
# The subshell does not run in the background, because a shell without job control makes background processes ignore
# SIGINT and SIGQUIT.
# Until the command is executed, the command line contains the name of this script, so the node can see that a start is in
# progress.
(
    read -r boot </proc/sys/kernel/random/boot_id
    read -r stat <"/proc/$$/stat" || exit 126
    identify
    supervisor=$pid
    # "self" is the process that opens the file: this subshell, whose id $$ does not contain.
    read -r stat </proc/self/stat || exit 126
    identify
    printf 'supervisor=%s\nprocess=%s\nboot=%s\nwhole\n' "$supervisor" "$pid" "$boot" >"$root/run/$id" || exit 126
    cd -- "$1" || exit 126
    groups=$2
    shift 2
    while [ "$groups" -gt 0 ]; do
        echo 0 >"$1" || exit 126
        groups=$((groups - 1))
        shift
    done
    exec setsid "$@"
) </dev/null >>"$root/tasks/$id/stdout" 2>>"$root/tasks/$id/stderr"
status=$?
# The rename comes last, so that readers see a complete file or none, even after a power failure.
cd "$root/exit" && printf '%s\n' "$status" >".$id" && sync ".$id" && mv ".$id" "$id" && sync .
