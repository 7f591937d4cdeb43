// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <vector>

#include "node/rpc/method.hpp"

namespace bezant::rpc {

// The methods of each file in this folder. Several files can belong to one group.
[[nodiscard]] std::vector<Method> chain_methods();
[[nodiscard]] std::vector<Method> block_methods();
[[nodiscard]] std::vector<Method> coin_methods();
[[nodiscard]] std::vector<Method> block_statistics_methods();
[[nodiscard]] std::vector<Method> transaction_methods();
[[nodiscard]] std::vector<Method> raw_payment_methods();
[[nodiscard]] std::vector<Method> proof_methods();
[[nodiscard]] std::vector<Method> index_methods();
[[nodiscard]] std::vector<Method> pool_methods();
[[nodiscard]] std::vector<Method> fee_methods();
[[nodiscard]] std::vector<Method> network_methods();
[[nodiscard]] std::vector<Method> peer_methods();
[[nodiscard]] std::vector<Method> ban_methods();
[[nodiscard]] std::vector<Method> mining_methods();
[[nodiscard]] std::vector<Method> reward_methods();
[[nodiscard]] std::vector<Method> block_making_methods();
[[nodiscard]] std::vector<Method> work_methods();
[[nodiscard]] std::vector<Method> signer_methods();
[[nodiscard]] std::vector<Method> handover_methods();
[[nodiscard]] std::vector<Method> wallet_methods();
[[nodiscard]] std::vector<Method> wallet_history_methods();
[[nodiscard]] std::vector<Method> wallet_address_methods();
[[nodiscard]] std::vector<Method> wallet_label_methods();
[[nodiscard]] std::vector<Method> wallet_polling_methods();
[[nodiscard]] std::vector<Method> wallet_tidying_methods();
[[nodiscard]] std::vector<Method> wallet_paying_methods();
[[nodiscard]] std::vector<Method> wallet_paying_many_methods();
[[nodiscard]] std::vector<Method> wallet_preparing_methods();
[[nodiscard]] std::vector<Method> wallet_request_methods();
[[nodiscard]] std::vector<Method> wallet_secret_methods();
[[nodiscard]] std::vector<Method> testing_methods();
[[nodiscard]] std::vector<Method> control_methods();

/// All files, in the order in which groups are shown.
inline constexpr std::array method_files{chain_methods,
                                         block_methods,
                                         coin_methods,
                                         block_statistics_methods,
                                         transaction_methods,
                                         raw_payment_methods,
                                         proof_methods,
                                         index_methods,
                                         pool_methods,
                                         fee_methods,
                                         network_methods,
                                         peer_methods,
                                         ban_methods,
                                         mining_methods,
                                         reward_methods,
                                         block_making_methods,
                                         work_methods,
                                         signer_methods,
                                         handover_methods,
                                         wallet_methods,
                                         wallet_history_methods,
                                         wallet_address_methods,
                                         wallet_label_methods,
                                         wallet_request_methods,
                                         wallet_polling_methods,
                                         wallet_tidying_methods,
                                         wallet_paying_methods,
                                         wallet_paying_many_methods,
                                         wallet_preparing_methods,
                                         wallet_secret_methods,
                                         testing_methods,
                                         control_methods};

}  // namespace bezant::rpc
