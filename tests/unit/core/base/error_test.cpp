// SPDX-License-Identifier: Apache-2.0
#include "core/base/error.hpp"

#include <gtest/gtest.h>

namespace bezant {
namespace {

TEST(Error, TextLeavesOutEmptyParts) {
    EXPECT_EQ(to_text(Error{.where = "a.toml:3", .what = "no seed", .advice = "add one"}),
              "a.toml:3: no seed; add one");
    EXPECT_EQ(to_text(Error{.where = "a.toml:3", .what = "no seed"}), "a.toml:3: no seed");
    EXPECT_EQ(to_text(input_error("no seed", "add one")), "no seed; add one");
}

}  // namespace
}  // namespace bezant
