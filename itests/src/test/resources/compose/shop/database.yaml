services:
  db.main:
    image: localhost/postgres
    restart: always
    stop_signal: INT
    shm_size: 128m
    networks: [back]
    volumes: ["./data:/var/lib/postgresql/data"]
    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 2s, retries: 60}
    deploy:
      labels: {osmia.backup: "@yearly"}
