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
  ASPIRE_CLI_TELEMETRY_OPTOUT: 1

defaults:
  run:
    shell: bash

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        part: [first, chart, services, journeys, simulators]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with: { fetch-depth: 0 }
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v2
        with: { init-shell: none }
      - run: sudo bash .ci/install-packages
      - run: bash .ci/run ${{ matrix.part }}

  native:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: windows-2022, runtime: win-x64 }
          - { system: macos-15, runtime: osx-arm64 }
          # The library needs at least the glibc that it was built with.
          - { system: ubuntu-22.04, runtime: linux-x64 }
          - { system: ubuntu-24.04, runtime: linux-bionic-arm64 }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - if: matrix.runtime == 'linux-bionic-arm64'
        run: echo "$ANDROID_NDK_LATEST_HOME/toolchains/llvm/prebuilt/linux-x86_64/bin" >> "$GITHUB_PATH"
      - run: ./build native ${{ matrix.runtime }}

      # The parts have files in common, which concurrent downloads into one folder could corrupt.
      - run: tar -cf ${{ matrix.runtime }}.tar -C artifacts/engines .
      - uses: actions/upload-artifact@v4
        with: { name: 'native-${{ matrix.runtime }}', path: '*.tar', retention-days: 1 }

  engines:
    needs: native
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@v5
        with: { pattern: 'native-*', merge-multiple: true }
      - run: mkdir engines && for part in ./*.tar; do tar -xf "$part" -C engines; done
      - uses: actions/upload-artifact@v4
        with: { name: engines, path: engines }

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
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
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
