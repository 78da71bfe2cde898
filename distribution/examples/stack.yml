# Two services that run as processes of the machine.
services:
  announcer:
    image: osmia/host
    command: sh -c 'echo "announcing $$MESSAGE"; exec sleep 100000'
    environment:
      MESSAGE: ${MESSAGE:-the first version}
    deploy:
      replicas: 2
      update_config: {order: start-first, monitor: 1s}

  bystander:
    image: osmia/host
    command: sleep 100000
    deploy:
      update_config: {monitor: 1s}
