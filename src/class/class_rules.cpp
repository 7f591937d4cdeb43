// SPDX-License-Identifier: Apache-2.0
#include "class/class_rules.hpp"

#include "core/base/check.hpp"

namespace bezant::web {

Parameters class_parameters(std::string_view class_id, std::uint32_t time,
                            std::span<const PublicKey> owners) {
    auto parameters = built_in_parameters("classroom");
    CHECK(parameters, "classroom is a built-in network");
    std::vector<Output> allocation;
    for (const PublicKey& owner : owners)
        allocation.push_back({.amount = first_money, .owner = public_key_hash(owner)});
    parameters->genesis = make_genesis(class_id, time, parameters->target_limit, allocation);
    parameters->genesis_hash = block_hash(parameters->genesis.header);
    parameters->block_bytes_max = 50'000;
    parameters->transaction_bytes_max = 5'000;
    return *std::move(parameters);
}

Hash256 joining_message(std::string_view challenge) {
    return tagged_hash("bezant/class", as_bytes(challenge));
}

}  // namespace bezant::web
