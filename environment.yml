# SPDX-License-Identifier: Apache-2.0
# What Bezant needs, from conda-forge, for users who cannot install packages. `./run` makes this environment in
# build/conda by itself; see docs/install.md. React comes from npm (tools/react), and qrcodegen and cctz from their repositories.
name: bezant
channels:
  - conda-forge
  - nodefaults
dependencies:
  # The build
  - cxx-compiler
  - cmake>=3.25
  - ninja
  - pkg-config
  - esbuild
  - nodejs
  - git
  # Libraries; tools/packages.txt says what each is for
  - libsodium
  - libboost-devel>=1.81
  - fmt
  - cli11
  - tomlplusplus
  - expat
  - libsqlite
  - libutf8proc
  - fast_float
  - libcurl
  - mimalloc
  - rocksdb
  - openssl>=3
  - spdlog>=1.15
  - zlib
  # Tests
  - gtest
  - gmock
  - rapidcheck
  - python>=3.11
  - pyyaml
