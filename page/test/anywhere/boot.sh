#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# The first process of a machine of world.ts. It has namespaces of its own, and the folder $DISK outlasts it.
set -eu
mount -t cgroup2 none /sys/fs/cgroup
mount -t tmpfs none /run
mount -t tmpfs none /var/lib/systemd
mkdir -p /run/systemd/system "$XDG_RUNTIME_DIR" /var/lib/systemd/linger
mount --bind "$DISK/linger" /var/lib/systemd/linger
mount --bind "$DISK/caddy" /etc/caddy
mount --bind "$WORLD/hosts" /etc/hosts
mount --bind "$WORLD/resolv.conf" /etc/resolv.conf
mount --bind "$WORLD/certs" /etc/ssl/certs
# As Debian does, it starts Caddy if that is installed, and the user's services if she lingers or logs in.
if [ -e /etc/caddy/Caddyfile ]; then caddy run --config /etc/caddy/Caddyfile & fi
if [ -e /var/lib/systemd/linger/root ] || [ -n "${LOGS_IN:-}" ]; then /lib/systemd/systemd --user & fi
echo "booted"
sleep 3000 &
wait
