# Needs longer than Docker's default of 10 s to stop, and then ends with 0.
services:
  stop:
    image: nginx:alpine
    command: [sh, -c, "trap 'sleep 12; touch /marks/stopped; exit 0' QUIT; sleep 1d & wait"]
    volumes: ["/mnt:/marks"]
    stop_grace_period: 60s
    deploy:
      mode: global
      restart_policy: {condition: on-failure}
