#!/bin/sh
# Gives a scheduled backup a second name, under which the rotation leaves it alone. The two newest such files stay.
#   usage: keep-backup FILE NAME
cd "${1%/*}" || exit
ln -f "$1" "$2" || exit
# shellcheck disable=SC2012 # the names have no special characters
ls -t before-upgrade-from-*.age | tail -n +3 | xargs rm -f
