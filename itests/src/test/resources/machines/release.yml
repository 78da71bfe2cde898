# A service whose next release takes all that it gets of one resource.
services:
  app:
    image: nginx:alpine
    command:
      - sh
      - -c
      - |
        case ${TAKES:-nothing} in
        cpu) while :; do :; done ;;
        memory)
            # The score of a container after Machine.shiftOomScores.
            echo 1000 >/proc/self/oom_score_adj
            while :; do dd if=/dev/zero bs=40M count=1 | sleep 1d & sleep 1; done ;;
        disk) for file in a b c d; do while :; do dd if=/dev/zero of=/tmp/$$file bs=1M count=64 conv=fsync; done & done ;;
        esac
        sleep 1d
    labels: {takes: "${TAKES:-nothing}"}
    networks: [bridge]
    stop_signal: SIGKILL
    deploy:
      replicas: ${REPLICAS:-3}
      update_config: {parallelism: 0}
      rollback_config: {parallelism: 0}
networks:
  bridge: {external: true}
