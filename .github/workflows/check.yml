# SPDX-License-Identifier: Apache-2.0
# Checks main and pull requests. For a tag vVERSION it checks everything, then publishes release and site; see docs/recipes.md.
name: check
on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  workflow_dispatch:
permissions: {}
concurrency:
  group: ${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    strategy:
      fail-fast: false
      matrix:
        # For a tag, the jobs of tools/checking/steps.toml.
        job: >-
          ${{ fromJSON(startsWith(github.ref, 'refs/tags/v')
              && '["doors", "fuzz", "lint", "optimised", "package", "quick", "releases", "sanitizers", "site", "threads"]'
              || '["gate"]') }}
    env:
      CCACHE_MAXSIZE: 1G
      # One job makes the files that the later jobs need.
      MAKES_FILES: ${{ matrix.job == 'gate' || matrix.job == 'package' }}
    permissions:
      contents: read
    container:
      # The system of the Debian package.
      image: debian:12
      # Tests make network namespaces, sanitizers trace their process and turn off address randomisation, and orphans need a
      # process that reaps them. Chromium and the tests' files need shared memory.
      options: --privileged --init --shm-size 6g
    steps:
      # Without Git the checkout is no repository, and the program cannot name its commit.
      - name: Install Git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git zstd
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0  # the steps `gcc`, `tidy` and `releases` read earlier commits
          persist-credentials: false
      - name: Compare the tag with the version
        if: startsWith(github.ref, 'refs/tags/v')
        run: |
          version=$(sed -n 's/^project(bezant VERSION \([0-9.]*\) .*/\1/p' CMakeLists.txt)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but CMakeLists.txt has the version $version. Change one of them." >&2
            exit 1
          fi
      - id: cache
        uses: actions/cache/restore@v5
        with:
          path: ~/.cache
          key: debian12-${{ matrix.job }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: |
            debian12-${{ matrix.job }}-
            debian12-gate-
      # For the archive, the wheels and their tests.
      - uses: mamba-org/setup-micromamba@v3
      # The limits of the steps add up to less than that of the job, which can then still save its passes and its logs.
      - if: matrix.job == 'gate'
        run: .ci/run
        timeout-minutes: 180
      - if: matrix.job != 'gate'
        run: ./check all --job=${{ matrix.job }}
        timeout-minutes: 180
      - if: env.MAKES_FILES == 'true'
        run: BEZANT=bin/bezant python3 tests/systems/foreign_program.py --digests > digests.json
        timeout-minutes: 20
      - if: env.MAKES_FILES == 'true'
        uses: actions/upload-artifact@v7
        with:
          name: digests
          path: digests.json
      - if: env.MAKES_FILES == 'true' && github.event_name != 'pull_request'
        run: tools/release build/dist
        timeout-minutes: 100
      - if: env.MAKES_FILES == 'true' && github.event_name != 'pull_request'
        uses: actions/upload-artifact@v7
        with:
          name: release
          path: build/dist
          if-no-files-found: error
      - if: ${{ !success() }}
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.job }}
          path: |
            build/logs/*.log*
            build/*.log
      - if: always() && steps.cache.outcome == 'success'
        uses: actions/cache/save@v5
        with:
          path: ~/.cache
          key: ${{ steps.cache.outputs.cache-primary-key }}

  windows:
    if: github.event_name != 'pull_request'
    needs: check
    runs-on: windows-2025
    permissions:
      contents: read
    defaults:
      run:
        shell: bash
    env:
      DIGESTS: digests/digests.json
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
      - uses: actions/setup-python@v6
        with:
          python-version: '3.14'
      - run: |
          python -m zipfile --extract release/*-windows-x86_64.zip 'Łódź 张'
          BEZANT=$(cygpath -aw 'Łódź 张'/*/bezant.exe) python tests/systems/foreign_program.py --verbose
          python -m pip install release/*-cp314-win_amd64.whl
          python tests/systems/installed_wheel.py --verbose

  # A release has no file for macOS, so it does not wait for this job.
  macos:
    needs: check
    runs-on: macos-15
    permissions:
      contents: read
    defaults:
      run:
        shell: bash -el {0}
    env:
      DIGESTS: digests.json
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: digests
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-file: environment.yml
          create-args: pip
      - run: |
          npm ci --prefix tools/react
          MACOSX_DEPLOYMENT_TARGET=13.3 BEZANT_NODE_PATH="$PWD/tools/react/node_modules" python -m pip install .
          BEZANT=bezant python tests/systems/foreign_program.py --verbose
          python tests/systems/installed_wheel.py --verbose

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [check, windows]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: sha256sum --check SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes bezant* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}

  site:
    needs: release
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: unzip bezant-*-site.zip && mv bezant-*-site site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@v5
