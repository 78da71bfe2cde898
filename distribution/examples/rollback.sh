#!/bin/sh
# Updates a service to a version whose health check fails. The cluster returns to the former version.
set -eu

# shellcheck disable=SC2016 # the task's shell expands the variable
osmia service create --name checked --env STATE=good --update-monitor 1s \
    --health-cmd 'echo "state is $STATE"; test "$STATE" = good' --health-interval 500ms --health-retries 1 --wait \
    osmia/host sleep 100000

osmia service update checked --env-add STATE=broken --update-monitor 1m --rollback-monitor 1s \
    --update-order start-first --update-failure-action rollback --wait ||
    echo "the update ended with exit code $?"

osmia service ps --all checked
osmia service rm checked
