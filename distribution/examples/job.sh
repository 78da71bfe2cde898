#!/bin/sh
# Runs four tasks, two at a time, and waits until all have completed. A template gives each task its name.
set -eu

# shellcheck disable=SC2016 # the task's shell expands the variable
osmia service create --name parts --mode replicated-job --replicas 4 --max-concurrent 2 \
    --env 'TASK={{.Task.Name}}' --wait \
    osmia/host sh -c 'echo "$TASK has finished"'

osmia service logs parts
osmia service rm parts
