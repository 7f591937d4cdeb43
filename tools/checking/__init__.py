# SPDX-License-Identifier: Apache-2.0
"""Chooses and runs the steps of ./check."""
