// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/batched_payments.hpp"

#include <gtest/gtest.h>

#include <boost/json.hpp>

namespace bezant::rpc {
namespace {

TEST(BatchedPayments, AreFoundByPositionAndByName) {
    const auto calls = boost::json::parse(R"([
        {"method": "sendrawtransaction", "params": ["01000000000000000000"]},
        {"method": "sendrawtransaction", "params": {"hexstring": "01000000000000000000"}},
        {"method": "decoderawtransaction", "params": ["01000000000000000000"]}])");
    EXPECT_EQ(submitted_payments(calls.as_array()).size(), 2U);
}

// Their errors are part of the answers, so they are not looked at here.
TEST(BatchedPayments, CallsWithErrorsAreLeftOut) {
    const auto calls = boost::json::parse(R"([
        7, null, {}, {"method": 7}, {"method": "sendrawtransaction"},
        {"method": "sendrawtransaction", "params": []},
        {"method": "sendrawtransaction", "params": 7},
        {"method": "sendrawtransaction", "params": [7]},
        {"method": "sendrawtransaction", "params": ["zz"]},
        {"method": "sendrawtransaction", "params": {"hex": "01000000000000000000"}}])");
    EXPECT_EQ(submitted_payments(calls.as_array()).size(), 0U);
}

}  // namespace
}  // namespace bezant::rpc
