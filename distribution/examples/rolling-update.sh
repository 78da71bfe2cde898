#!/bin/sh
# Updates a service two tasks at a time. Each new task runs before the old one stops.
set -eu

# shellcheck disable=SC2016 # the task's shell expands the variable
osmia service create --name greeter --replicas 4 --env VERSION=1 --update-monitor 1s --wait \
    osmia/host sh -c 'echo "hello from version $VERSION"; exec sleep 100000'

osmia service update greeter --env-add VERSION=2 --update-parallelism 2 --update-order start-first --wait

osmia service logs greeter
osmia service rm greeter
