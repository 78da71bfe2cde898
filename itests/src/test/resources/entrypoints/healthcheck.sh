#!/bin/sh
# Behaves like 'healthcheck.sh --connect --innodb_initialized' of MariaDB's official image.
# It reads its password from the default folder, whatever the server's datadir is, and fails for the temporary server.
mariadb --defaults-extra-file=/var/lib/mysql/.my-healthcheck.cnf -Ne 'select @@skip_networking' | grep -x 0
