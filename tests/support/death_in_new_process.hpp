// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>

#include "tests/support/temporary_folder.hpp"

namespace bezant::test {

/// Lets the death tests of a test run in a new process, because a fork would copy the locks that
/// other threads hold. The destructor deletes the temporary files that such a process leaves.
class DeathInNewProcess {
public:
    DeathInNewProcess() {
        GTEST_FLAG_SET(death_test_style, "threadsafe");
        setenv("TMPDIR", folder_.path().c_str(), 1);
    }
    ~DeathInNewProcess() { setenv("TMPDIR", folder_.path().parent_path().c_str(), 1); }

private:
    TemporaryFolder folder_;
};

}  // namespace bezant::test
