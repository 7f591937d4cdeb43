// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>

#include "club/club_chain.hpp"
#include "wallet/light/header_chain.hpp"
#include "wallet/light/scan.hpp"

namespace bezant::light {

/// Answers a PaymentQuery from one server. A Scan brings the payments. Then headers must lead
/// through their blocks to the last one, unless the wallet still has the hashes of all these
/// blocks. The caller must know that the last block is on its chain.
class PaymentFetch {
public:
    explicit PaymentFetch(const PaymentQuery& query);

    /// Returns what to ask next; nothing once it has the result.
    [[nodiscard]] std::optional<Question> question() const;
    /// Takes the reply to that question; no bytes stand for silence. An error names the server.
    /// After one of the kind `check` the fetch is of no use. Any other leaves it unchanged.
    /// `checked` is the wallet's present chain. It can only save the headers, and refuses nothing.
    [[nodiscard]] Result<void> take(ByteView reply, const std::string& server,
                                    const HeaderChain* checked = nullptr);
    /// Whether it has taken a reply.
    [[nodiscard]] bool has_begun() const { return has_begun_; }
    /// No payment is proved until `question` returns nothing.
    [[nodiscard]] FetchedPayments result() &&;

private:
    [[nodiscard]] bool take_page(Payments page, const HeaderChain* checked);
    [[nodiscard]] bool is_on(const HeaderChain& checked) const;
    [[nodiscard]] bool take_headers(const Headers& page);
    [[nodiscard]] bool reach(const BlockName& block);

    Scan scan_;
    bool is_from_genesis_;
    BlockName reached_;                   ///< by the headers
    std::map<Height, BlockHash> blocks_;  ///< of the payments, as the server claims
    std::map<Place, ChainPayment> payments_;
    bool is_other_chain_;
    bool has_begun_ = false;
};

}  // namespace bezant::light
