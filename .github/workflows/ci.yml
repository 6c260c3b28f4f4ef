name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

env:
  DOTNET_CLI_TELEMETRY_OPTOUT: 1
  TESTINGPLATFORM_TELEMETRY_OPTOUT: 1

defaults:
  run:
    shell: bash

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 0 }
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: sudo bash .ci/install-packages
      - run: bash .ci/run

  readme:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2022, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - run: dotnet test PlanetarySurvival.sln

      - name: Start the AppHost
        if: runner.os != 'Windows'
        run: dotnet run --project PlanetarySurvival.AppHost > apphost.log 2>&1 &

      # The runner is an administrator, and PostgreSQL refuses to run as one.
      - name: Start the AppHost without administrator rights
        if: runner.os == 'Windows'
        shell: cmd
        run: |
          icacls . /grant "%USERNAME%:(OI)(CI)F" /Q
          runas /trustlevel:0x20000 "cmd /c cd /d %CD% && dotnet run --project PlanetarySurvival.AppHost > apphost.log 2>&1"

      - name: Play
        timeout-minutes: 15
        run: |
          until grep -s 'is up' apphost.log; do sleep 5; done
          dotnet run --no-build --project samples/Walk | tee walk.log
          grep -q 'crossed the border' walk.log

      - name: Show the logs
        if: failure()
        run: tail -n 60 apphost.log .data/logs/*.log
