name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    # .ci/run installs Debian's packages.
    container:
      image: node:26-bookworm
      # The tests keep their databases in /dev/shm, and check that killed servers are gone.
      options: --init --shm-size=4g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Let git read the checkout, which belongs to the runner's user
        run: git config --global --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: bash .ci/run --shard=${{ matrix.shard }}/${{ strategy.job-total }}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-results-${{ matrix.shard }}
          path: test-results
          retention-days: 7

  # The README's two commands in a bare clone. This job has not yet run on Windows or macOS.
  readme:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      # The runner stops the site at the end of the job. The tests use another port.
      - name: npm start
        timeout-minutes: 20
        env:
          PORT: 3000
        run: |
          log="$RUNNER_TEMP/start.log"
          npm start >"$log" 2>&1 &
          site=$!
          get() { curl --fail --silent --max-time 30 "http://localhost:$PORT$1" >/dev/null; }
          while kill -0 "$site" && [ "$SECONDS" -lt 1080 ] && ! get /api/health; do sleep 2; done
          cat "$log"
          get /api/health
          get /
      # As on a laptop, a test is skipped if its program is missing. With CI set, it would fail.
      - name: npm test
        run: env -u CI npm test
      - name: Check that the journeys were not skipped
        run: node --eval "assert.ok(require('./test-results/e2e.json').stats.expected > 0)"
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-results-${{ matrix.system }}
          path: test-results
          retention-days: 7
