name: Soak

on:
  schedule:
    - cron: "17 2 * * 1-6"
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  choose:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v6
      - name: Four parts at night, and a job for each part on Sundays or on request
        id: list
        env:
          IS_NIGHTLY: ${{ github.event.schedule == '17 2 * * 1-6' }}
        run: |
          if [ "$IS_NIGHTLY" = true ]; then
            names='["thorough","corpus","levels","services"]'
          else
            names=$(basename --suffix .soak.ts test/soak/*.soak.ts test/soak/*/*.soak.ts | jq --raw-input . | jq --slurp --compact-output .)
          fi
          echo "names=$names" >> "$GITHUB_OUTPUT"

  soak:
    needs: choose
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.choose.outputs.names) }}
    runs-on: ubuntu-latest
    # Some soak tests install packages of Debian as root, and create namespaces and control groups.
    container:
      image: node:26-trixie
      options: --privileged --init --cgroupns=host
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
      - name: Install zig, which builds the addon for other platforms
        if: matrix.name == 'arm' || matrix.name == 'windows'
        run: |
          "$MAMBA_EXE" create --yes --prefix "$RUNNER_TEMP/zig" --override-channels --channel conda-forge zig=0.15.2
          echo "ZIG=$RUNNER_TEMP/zig/bin/zig" >> "$GITHUB_ENV"
      - run: git config --global --add safe.directory '*'
      - run: npm ci
      - run: npm run soak -- "$NAME"
        env:
          NAME: ${{ matrix.name }}
          # A release runs only the usual variants on the other versions of Node.js.
          TEST_THOROUGH: ${{ matrix.name == 'nodes' }}
