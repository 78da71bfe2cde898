# Runs a test command on a fresh Debian system, for the other workflows.
name: Lane

on:
  workflow_call:
    inputs:
      command:
        type: string
        required: true
      minutes:
        type: number
        required: true

jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.minutes }}
    # The commands install Debian's packages. The tests start engines and make network namespaces, which needs privileges;
    # the engines cannot keep their layers on the container's own overlay file system.
    container:
      image: debian:12
      options: --privileged --init --volume /tmp
    steps:
      - run: apt-get -q update && apt-get -q install -y --no-install-recommends ca-certificates git python3 unzip
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the upgrade tests build released commits
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: ${{ inputs.command }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ job.container.id }}
          path: |
            **/target/*-reports/
            itests/target/logs/
            itests/target/long/
            itests/target/machines/**/*.log
            itests/target/kernel/*.log
      - if: hashFiles('target/coverage/all.exec') != ''
        uses: actions/upload-artifact@v4
        with:
          name: coverage
          path: |
            target/coverage/*/
            !target/coverage/data/
