# Commands as text and as list, and the process of a task.
version: "3.9"
services:
  text:
    image: alpine
    entrypoint: /bin/sh -c
    command: >
      "echo \"it's $$HOME\" && sleep 1" 'a  b' c\ d
    user: "1000:1000"
    working_dir: /srv
    init: true
    tty: true
    stdin_open: true
    stop_signal: SIGINT
    stop_grace_period: 1m30s
    labels:
      number: 7
      empty:
  list:
    image: alpine
    entrypoint: ["tini", "--"]
    command: ["sleep", "infinity"]
    init: false
    stop_grace_period: 0s
