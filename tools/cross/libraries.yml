# SPDX-License-Identifier: Apache-2.0
# The libraries in C for Windows and macOS. Those in C++ are compiled from the headers of tools/portable.yml.
channels: [conda-forge, nodefaults]
dependencies: [libsodium=1, expat=2, libiconv, libsqlite, openssl=3, libcurl=8.18]  # later builds of libcurl need ICU, which has 36 MB
