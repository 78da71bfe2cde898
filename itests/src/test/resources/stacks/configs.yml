# Configs, one of them a template.
version: "3.9"
services:
  web:
    image: nginx:1.27-alpine
    secrets: [key]
    configs:
      - site
      - source: agent
        target: /etc/agent.conf
        mode: 0400
      - source: shared-settings
        target: /etc/settings
configs:
  site:
    file: ./files/site.conf
  agent:
    file: ./files/agent.tmpl
    template_driver: golang
  shared-settings:
    external: true
secrets:
  key:
    file: ./files/password.txt
