#!/bin/sh
# Deploys stack.yml, then again with another value of a variable. Only the service that uses the variable is updated.
set -eu
cd "$(dirname "$0")"

osmia stack deploy -c stack.yml demo
MESSAGE='the second version' osmia stack deploy -c stack.yml demo

osmia stack ps demo
osmia service logs demo_announcer
osmia stack rm demo
