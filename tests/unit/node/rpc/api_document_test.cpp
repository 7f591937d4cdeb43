// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "node/rpc/method_text.hpp"
#include "tests/support/project_file.hpp"

namespace bezant::rpc {
namespace {

TEST(ApiDocument, IsUpToDate) {
    EXPECT_TRUE(project_file("docs/api.md") == api_document())
        << "docs/api.md differs from the table of methods; generate it again:\n"
           "  bezant rpc --document > docs/api.md";
}

}  // namespace
}  // namespace bezant::rpc
