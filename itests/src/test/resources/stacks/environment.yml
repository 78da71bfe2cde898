# Variables, env files and numbers.
version: "3.9"
services:
  app:
    image: "example/app:${TAG:-latest}"
    env_file: [files/common.env, files/debug.env]
    environment:
      TZ: UTC
      FROM_CALLER:
      NOT_SET_ANYWHERE:
      EMPTY: ""
      PRICE: $$5
      BOTH: ${FROM_CALLER}-$FROM_CALLER
      DEFAULT: ${NOT_SET_ANYWHERE-fallback}
      REQUIRED: ${FROM_CALLER:?give it}
      RATIO: 1.5
      UMASK: "022"
      TEXT: |
        two
        lines
    deploy:
      replicas: ${REPLICAS:-3}
  single:
    image: example/app
    env_file: files/debug.env
