// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>

#include "club/club_chain.hpp"
#include "wallet/light/messages.hpp"

namespace bezant::light {

/// Fetches from one server what a ChainSource returns. It checks that each payment is in the block
/// of its header, and that the headers lead through these blocks to the last one: a light wallet
/// keeps too few hashes to check them itself. The caller must know that the last block is on its
/// chain.
class PaymentFetch {
public:
    PaymentFetch(std::span<const PublicKeyHash> owners, const BlockName& after,
                 const BlockName& last);

    /// Returns what to ask next; nothing once it has the result.
    [[nodiscard]] std::optional<Question> question() const;
    /// Takes the reply to that question; no bytes stand for silence. After an error, which names
    /// the server, the fetch is of no use.
    [[nodiscard]] Result<void> take(ByteView reply, const std::string& server);
    [[nodiscard]] FetchedPayments result() const;

private:
    [[nodiscard]] bool take_page(Payments page);
    [[nodiscard]] bool take_headers(const Headers& page);
    [[nodiscard]] bool reach(const BlockName& block);

    std::vector<PublicKeyHash> owners_;  ///< whose payments are still to be asked for
    BlockName after_;
    BlockName last_;
    Place first_;        ///< of the next page
    BlockName reached_;  ///< by the headers
    std::map<Place, ProvenPayment> proven_;
    bool is_other_chain_ = false;
};

}  // namespace bezant::light
