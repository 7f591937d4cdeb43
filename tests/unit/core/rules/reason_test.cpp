// SPDX-License-Identifier: Apache-2.0
#include "core/rules/reason.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <cctype>
#include <set>
#include <sstream>

#include "tests/support/project_file.hpp"

namespace bezant {
namespace {

std::vector<Reason> all_reasons() {
    std::vector<Reason> reasons;
    for (std::size_t i = 0; i < reason_count; ++i) reasons.push_back(static_cast<Reason>(i));
    return reasons;
}

TEST(Reason, HasAUniqueName) {
    std::set<std::string_view> names;
    for (const Reason reason : all_reasons()) {
        const std::string_view name = to_text(reason);
        EXPECT_TRUE(names.insert(name).second) << name;
        EXPECT_TRUE(std::ranges::all_of(name, [](char letter) {
            return std::islower(letter) != 0 || letter == '_';
        })) << name;
    }
    EXPECT_EQ(to_text(Reason::malformed_block), "malformed_block");
    EXPECT_EQ(to_text(Reason::coin_already_spent), "coin_already_spent");
    EXPECT_EQ(to_text(Reason::coinbase_overclaims), "coinbase_overclaims");
}

TEST(Reason, IsExplainedInTheDocumentInTheOrderOfTheChecks) {
    const std::string page = project_file("docs/spec/rules.md");
    std::vector<std::string> shown;
    std::istringstream lines{page};
    for (std::string line; std::getline(lines, line);) {
        if (line.starts_with("| `")) shown.push_back(line.substr(0, line.find(" |", 2)));
    }
    std::vector<std::string> names;
    for (const Reason reason : all_reasons()) {
        names.push_back("| `" + std::string{to_text(reason)} + "`");
    }
    EXPECT_EQ(shown, names) << "docs/spec/rules.md has a row for each reason, in this order";
}

TEST(Rejection, NamesReasonLocationGotAndExpected) {
    Rejection rejection{Reason::coin_already_spent, "a spent coin", "an unspent one", {}, {}};
    EXPECT_EQ(to_text(rejection), "coin_already_spent: got a spent coin, expected an unspent one");
    rejection.transaction = 3;
    EXPECT_EQ(to_text(rejection),
              "coin_already_spent: transaction 3: got a spent coin, expected an unspent one");
    rejection.input = 0;
    EXPECT_EQ(to_text(rejection),
              "coin_already_spent: transaction 3, input 0: got a spent coin, expected an unspent "
              "one");
    rejection.transaction.reset();
    EXPECT_EQ(to_text(rejection),
              "coin_already_spent: input 0: got a spent coin, expected an unspent one");
}

TEST(Rejection, NamesAnOutputIfTheRuleIsAboutOutputs) {
    const Rejection rejection{Reason::zero_output, "0.00 BZT", "more", 2, 1};
    EXPECT_EQ(to_text(rejection),
              "zero_output: transaction 2, output 1: got 0.00 BZT, expected more");
}

}  // namespace
}  // namespace bezant
