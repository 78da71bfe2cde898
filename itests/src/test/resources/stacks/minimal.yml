# The default network, and the spellings of images.
version: "3.9"
services:
  web:
    image: nginx
  long_name_With_Capitals:
    image: docker.io/library/redis:7
  pinned:
    image: registry.example:5000/team/app@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
