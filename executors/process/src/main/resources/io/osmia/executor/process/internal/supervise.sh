#!/bin/sh
# Runs the process of one task and records its output and exit status, also while the node is not running.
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

# Appends the pipe with descriptor $1 to the file $2, until the last writer has closed it. If the disk is full, cat exits
# and loses one block. It is started again, because the task would be killed by SIGPIPE.
copy() {
    exec <&"$1" >>"$2" 2>/dev/null 3>&- 4<&- 5>&- 6<&- 8<&-
    until cat; do sleep 0.1; done
}

# The process writes to pipes, because opening /dev/stdout or /dev/stderr would truncate a file. Their mode lets it do that
# as any user; other processes cannot reach the folder. Descriptor 9 keeps the opening of a single end from blocking.
#   3 to 4: standard output    5 to 6: standard error    7 to 8: carries nothing, and ends with the last copy
folder=$root/tasks/$id
pipe=$folder/pipe.$$
mkfifo -m 666 "$pipe.1" "$pipe.2" "$pipe.3" || exit 126
# shellcheck disable=SC2094 # opens both ends of each pipe
exec 9<>"$pipe.1" 3>"$pipe.1" 4<"$pipe.1" \
    9<>"$pipe.2" 5>"$pipe.2" 6<"$pipe.2" \
    9<>"$pipe.3" 7>"$pipe.3" 8<"$pipe.3"
exec 9>&-
rm "$pipe.1" "$pipe.2" "$pipe.3"
copy 4 "$folder/stdout" &
copy 6 "$folder/stderr" &
exec 4<&- 6<&- 7>&-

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
) </dev/null >&3 2>&5 3>&- 5>&- 8<&-
status=$?
# The last lines have to be in the files before the exit is reported. The wait has a limit, because children of the process
# may keep the pipes open, and the node kills them only after that report.
exec 3>&- 5>&-
timeout 2 cat <&8
# The rename comes last, so that readers see a complete file or none, even after a power failure.
cd "$root/exit" && printf '%s\n' "$status" >".$id" && sync ".$id" && mv ".$id" "$id" && sync .
