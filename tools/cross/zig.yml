# SPDX-License-Identifier: Apache-2.0
# The compiler for Windows and macOS, with their headers; see tools/cross/cross.sh.
channels: [conda-forge, nodefaults]
dependencies: [zig=0.15.2]
