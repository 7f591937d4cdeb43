# SPDX-License-Identifier: Apache-2.0
# The ten participants of the classroom (data/ten_participants.edges), each a node with its own disk:
#   docker compose -f deploy/container/compose.yaml up --build
name: bezant

x-participant: &participant
  image: bezant
  pull_policy: never
  # Restarts a node after a crash. A peer that is not up yet is no failure: the node looks its name up at each attempt.
  restart: on-failure
  stop_grace_period: 2m
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]

services:
  alice:
    <<: *participant
    # Only one service builds the image: several that write the same tag at once can fail.
    build:
      context: ../..
      dockerfile: deploy/container/Containerfile
    command: [node, --config, /etc/bezant/classroom.toml]
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'alice:/var/lib/bezant']
    # To join with a node on this machine: bezant node --network classroom --connect 127.0.0.1:37333
    ports: ['127.0.0.1:37333:37333']

  bob:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'alice:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'bob:/var/lib/bezant']
    depends_on: [alice]

  carol:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'bob:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'carol:/var/lib/bezant']
    depends_on: [bob]

  dave:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'carol:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'dave:/var/lib/bezant']
    depends_on: [carol]

  erin:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'dave:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'erin:/var/lib/bezant']
    depends_on: [dave]

  frank:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'erin:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'frank:/var/lib/bezant']
    depends_on: [erin]

  grace:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'alice:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'grace:/var/lib/bezant']
    depends_on: [alice]

  heidi:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'alice:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'heidi:/var/lib/bezant']
    depends_on: [alice]

  ivan:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'erin:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'ivan:/var/lib/bezant']
    depends_on: [erin]

  judy:
    <<: *participant
    command: [node, --config, /etc/bezant/classroom.toml, --connect, 'dave:37333']
    volumes: ['./classroom.toml:/etc/bezant/classroom.toml:ro', 'judy:/var/lib/bezant']
    depends_on: [dave]

volumes:
  alice:
  bob:
  carol:
  dave:
  erin:
  frank:
  grace:
  heidi:
  ivan:
  judy:
