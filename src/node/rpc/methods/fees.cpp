// SPDX-License-Identifier: Apache-2.0
#include <boost/json.hpp>

#include "node/rpc/fee_estimate.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

Answer estimate_smart_fee(const Call& call) {
    constexpr std::uint64_t kilobyte_bytes = 1'000;
    const std::uint32_t blocks = call.arguments.number(0);
    const auto rate = fee_rate_within(call.node, blocks);
    if (!rate) return unexpected{rate.error()};
    return json::object{{"feerate", in_json(Amount{*rate * kilobyte_bytes})}, {"blocks", blocks}};
}

}  // namespace

std::vector<Method> fee_methods() {
    using enum ParameterType;
    return {
        {"estimatesmartfee",
         "Mempool",
         "Estimates the fee with which a payment is confirmed in time, from the payments that "
         "wait now",
         {{"conf_target", number,
           "number of blocks within which it should be confirmed, from 1 to 1008"},
          without_effect("estimate_mode", text, "\"unset\"")},
         "An object: `feerate` (BZT per kilobyte; sendtoaddress pays that of 1 block if no other "
         "is given), `blocks` (as `conf_target`).",
         {{ErrorCode::invalid_parameter, "`conf_target` is out of range"}},
         "6",
         estimate_smart_fee}};
}

}  // namespace bezant::rpc
