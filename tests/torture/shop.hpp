// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <map>
#include <string>

#include "tests/torture/world.hpp"

namespace bezant::torture {

/// A shop at each node with a wallet. It hands out addresses, and learns of deposits only by
/// polling `listsinceblock`, as docs/api.md describes it.
class Shops {
public:
    explicit Shops(World& world);

    /// Asks some shop for a new address. Returns nothing if its node gives none.
    [[nodiscard]] std::optional<PublicKeyHash> new_address();
    /// Returns whether all shops have got an answer.
    [[nodiscard]] bool poll_all();
    /// Compares the books with the chain.
    void check(const Recount& recount);

private:
    struct Shop {
        Node& node;
        std::uint64_t confirmations = 0;
        std::string last_block{};
        std::map<PublicKeyHash, std::string> labels{};  ///< of the addresses handed out
        std::map<OutPoint, Output> deposits{};          ///< that it believes confirmed
    };

    static bool poll(Shop& shop);
    void check(Shop& shop, const Recount& recount);

    World& world_;
    std::deque<Shop> shops_;
    std::uint64_t orders_ = 0;
};

}  // namespace bezant::torture
