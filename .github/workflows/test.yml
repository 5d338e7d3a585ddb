name: Test

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  checks:
    strategy:
      fail-fast: false
      matrix:
        script: [check, types, unused, "test:templates"]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run ${{ matrix.script }}

  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm start
      - run: npm test
      # On Linux, the job `integration` runs them.
      - if: runner.os != 'Linux'
        run: node scripts/test.mjs e2e vscode ui integration/variants
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.os }}
          path: build/tests

  integration:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      # The tests install these by themselves only as root.
      - run: sudo apt-get update && sudo apt-get install --yes redis-server postgresql
      - uses: mamba-org/setup-micromamba@v2
      - run: npm ci
      - run: npm run test:integration
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: integration-reports
          path: |
            build/tests
            build/screenshots

  desktop:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: xvfb-run --auto-servernum npm run test:desktop

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - uses: mamba-org/setup-micromamba@v2
      - name: Install zig
        run: |
          "$MAMBA_EXE" create --yes --prefix "$RUNNER_TEMP/zig" --override-channels --channel conda-forge zig=0.15.2
          echo "ZIG=$RUNNER_TEMP/zig/bin/zig" >> "$GITHUB_ENV"
      - run: npm ci
      - run: npm run release
      - uses: actions/upload-artifact@v7
        with:
          name: release
          if-no-files-found: error
          path: |
            build/**/trace-concurrency*.vsix
            build/**/trace-concurrency-*.tgz
