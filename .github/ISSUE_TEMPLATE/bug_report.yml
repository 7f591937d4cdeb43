# SPDX-License-Identifier: Apache-2.0
name: Bug report
description: Bezant does something wrong, or differs from its manual.
body:
  - type: markdown
    attributes:
      value: |
        Report a vulnerability in private, as SECURITY.md explains.
        **Never post a seed phrase, a password, a wallet file, or the link or picture of a card or voucher.**
  - type: input
    id: version
    attributes:
      label: Version
      description: The whole output of `bezant --version`.
    validations:
      required: true
  - type: input
    id: system
    attributes:
      label: System
      description: Your operating system, how you installed Bezant, and your browser if the bug is in a page.
  - type: textarea
    id: scenario
    attributes:
      label: Scenario and commands
      description: >-
        The exact commands or clicks. For a simulation, add the scenario; `bezant simulate --save FILE` writes it as one file.
        For a node, add the output of `bezant status`. A record from `bezant node --record FILE` helps, too.
        It contains no keys, but shows the node's peers and payments.
    validations:
      required: true
  - type: input
    id: seed
    attributes:
      label: Random seed
      description: The number of `--seed`, for a simulation or a failed test. This is not a wallet's seed phrase.
  - type: textarea
    id: result
    attributes:
      label: What happened, and what you expected
      description: Paste the output and the exit code.
    validations:
      required: true
