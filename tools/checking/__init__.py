# SPDX-License-Identifier: Apache-2.0
"""What ./check runs, and what that costs."""
