#!/bin/sh
# Runs a job every two seconds, waits for its second success, and lists the runs.
set -eu

osmia service create --name tick --schedule '@every 2s' --schedule-timeout 1m osmia/host date

until [ "$(osmia service runs tick | grep -c succeeded)" -ge 2 ]; do sleep 2; done

osmia service runs tick
osmia service rm tick
