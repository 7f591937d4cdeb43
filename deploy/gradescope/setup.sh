#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Installs the release's archive, which is in the autograder's zip file (docs/lab.md).
set -e
apt-get update && apt-get install -y python3
mkdir /opt/bezant
tar -xf /autograder/source/bezant-*-linux-x86_64.tar.gz -C /opt/bezant --strip-components 1
