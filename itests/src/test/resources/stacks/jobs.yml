# Jobs.
version: "3.9"
services:
  migrate:
    image: example/app
    deploy:
      mode: replicated-job
      replicas: 2
      restart_policy: {condition: on-failure}
  once:
    image: example/app
    deploy: {mode: replicated-job}
  cleanup:
    image: example/app
    deploy: {mode: global-job}
