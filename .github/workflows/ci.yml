name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # .ci/run installs Debian's packages. The tests start engines and make network namespaces, which needs privileges;
    # the engines cannot keep their layers on the container's own overlay file system.
    container:
      image: debian:12
      options: --privileged --init --volume /tmp
    steps:
      - run: apt-get -q update && apt-get -q install -y --no-install-recommends ca-certificates git python3 unzip
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v4
        with:
          node-version: 22
      - run: bash .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: '**/target/*-reports/'
