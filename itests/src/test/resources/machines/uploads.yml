x-task: &task
  image: nginx:alpine
  stop_signal: TERM
services:
  web:
    <<: *task
    command:
      - sh
      - -ec
      - |
        echo 'daemon off; user root; events {} http { access_log off; server { root /uploads; dav_methods PUT; } }' >/tmp/conf
        exec nginx -c /tmp/conf
    ports: ["8088:80"]
    volumes: ["files:/uploads"]
    deploy:
      replicas: 2
      update_config: {order: start-first}
  worker:
    <<: *task
    command: [sh, -c, "trap exit TERM; while sleep 1; do date >/uploads/.seen; done"]
    volumes: ["files:/uploads"]
  cache:
    <<: *task
    command: [sh, -c, "trap exit TERM; date >/var/cache/pages/page; sleep 999999 & wait"]
    volumes: ["pages:/var/cache/pages"]
volumes:
  files:
  pages:
