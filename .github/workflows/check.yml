# SPDX-License-Identifier: Apache-2.0
# Checks every push and pull request. For a tag vVERSION it then publishes the release and the site; see docs/releases.md.
name: check
on: [push, pull_request]
permissions: {}
concurrency:
  group: ${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    permissions:
      contents: read
    container:
      # The oldest glibc on which the archive shall run.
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
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Compare the tag with the version
        if: startsWith(github.ref, 'refs/tags/v')
        run: |
          version=$(sed -n 's/^project(bezant VERSION \([0-9.]*\) .*/\1/p' CMakeLists.txt)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but CMakeLists.txt has the version $version. Change one of them." >&2
            exit 1
          fi
      - uses: actions/cache@v4
        with:
          path: ~/.cache
          key: debian12-${{ github.sha }}
          restore-keys: debian12-
      # For the wheel and its tests.
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: build/check/*.log
      - if: startsWith(github.ref, 'refs/tags/v')
        run: tools/release build/dist
      - if: startsWith(github.ref, 'refs/tags/v')
        uses: actions/upload-artifact@v4
        with:
          name: release
          path: build/dist
          if-no-files-found: error

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: check
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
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
      - uses: actions/download-artifact@v4
        with:
          name: release
      - run: unzip bezant-*-site.zip && mv bezant-*-site site
      - uses: actions/upload-pages-artifact@v3
        with:
          path: site
      - id: deploy
        uses: actions/deploy-pages@v4
