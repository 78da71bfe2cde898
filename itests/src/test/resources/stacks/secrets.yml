# Secrets from files and external ones.
version: "3.9"
services:
  db:
    image: postgres:17
    environment:
      - POSTGRES_PASSWORD_FILE=/run/secrets/password
    secrets:
      - password
      - source: certificate
        target: server.crt
        uid: "70"
        gid: "70"
        mode: 0440
      - named
secrets:
  password:
    file: ./files/password.txt
    labels: {rotated: never}
  named:
    name: password-2024
    file: files/password.txt
  certificate:
    external: true
    name: site-certificate
