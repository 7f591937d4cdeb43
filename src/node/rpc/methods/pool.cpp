// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/json/pool_json.hpp"
#include "node/rpc/methods/groups.hpp"

namespace bezant::rpc {

namespace {

Answer get_mempool_info(const Call& call) { return pool_in_json(call.node); }

Answer get_raw_mempool(const Call& call) {
    if (call.arguments.flag(0)) return payments_in_json(call.node);
    return payment_ids_in_json(call.node);
}

Answer get_mempool_entry(const Call& call) {
    const auto payment = find_waiting(call.node, call.arguments.hash<TransactionId>(0));
    if (!payment) return unexpected{payment.error()};
    return payment_in_json(call.node, *payment);
}

}  // namespace

std::vector<Method> pool_methods() {
    using enum ParameterType;
    constexpr std::string_view group = "Mempool";
    return {
        {"getmempoolinfo",
         group,
         "Returns the size and the limits of the mempool",
         {},
         "An object: `size` (number of payments), `bytes` (their total size), `usage` (bytes of "
         "memory), `maxmempool` (limit of `bytes`), `mempoolminfee` (lowest fee accepted now, in "
         "BZT per kilobyte).",
         {},
         "",
         get_mempool_info},
        {"getrawmempool",
         group,
         "Lists the payments in the mempool, oldest first",
         {{"verbose", boolean,
           "true: an object with an entry for each payment; false: a list of ids", "false"}},
         "A list of ids, or an object that has for each id what getmempoolentry returns.",
         {},
         "true",
         get_raw_mempool},
        {"getmempoolentry",
         group,
         "Returns a payment in the mempool, and which others depend on it",
         {{"txid", hash, "id of the payment"}},
         "An object: `size` (bytes), `fees.base` (BZT), `ancestorcount` and `descendantcount` "
         "(both include the payment itself), `depends` (ids of the payments in the mempool whose "
         "coins it spends), `spentby` (ids of those that spend its coins), `hash` (of all its "
         "bytes).",
         {{ErrorCode::invalid_address_or_key, "the mempool has no payment with this id"}},
         "00000000000000000000000000000000000000000000000000000000000000ff",
         get_mempool_entry},
    };
}

}  // namespace bezant::rpc
