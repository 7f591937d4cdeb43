# SPDX-License-Identifier: Apache-2.0
# What the archive and the wheels are made of; see tools/portable.sh.
name: bezant-portable
channels:
  - conda-forge
  - nodefaults
dependencies:
  # The build
  - gxx_impl_linux-64=14
  - sysroot_linux-64=2.28
  - ccache
  - patchelf
  # Libraries
  - libsodium=1
  - libboost-headers=1.91
  - fmt=12
  - fast_float=8
  - cli11=2
  - tomlplusplus=3
  - expat=2
  - libsqlite[build_number='>=100']  # the builds without ICU, which is larger than the program
  - rocksdb=11.*=*_default           # without jemalloc
  - openssl=3
  - libcurl=8.20                     # later builds need ICU, too
  - spdlog=1.17
  - zlib
  # The wheels
  - python=3.14
  - pip
  - pybind11=3
  - scikit-build-core
  - wheel
  - auditwheel
