FROM localhost/postgres
COPY root /
