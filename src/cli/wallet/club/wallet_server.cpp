// SPDX-License-Identifier: Apache-2.0
// An HTTP client of one light-wallet server. LightDriver syncs only the wallet's own addresses, so
// commands use this client for others, such as those of vouchers and of a club's books.
#include "cli/wallet/club/wallet_server.hpp"

#include "cli/client/web_client.hpp"
#include "cli/wallet/light/joining.hpp"
#include "club/payment_fetch.hpp"

namespace bezant::cli {

/// Posts one question and blocks. Returns the reply, or no bytes if the request fails or times out.
Bytes WalletServer::reply_to(light::Question question) const {
    WebClient client{light::reply_bytes_max};
    client.post(0, url_ + std::string{light::request_path},
                encoded(light::Request{genesis_, std::move(question)}));
    std::vector<WebClient::Ended> ended;
    // `wait` also reports a request that has timed out as ended, so this loop is bounded.
    while (ended.empty()) ended = client.wait(patience_with_only_server);
    return ended[0].reply.value_or(Bytes{});
}

// Submits a payment that spends a voucher's coin. A coin that is gone is a result, not an error.
Result<light::Redeemed> WalletServer::redeem(const Transaction& redemption) const {
    return light::redeemed_in(reply_to(light::Submit{redemption}), url_);
}

Result<FetchedPayments> WalletServer::payments_of(std::span<const PublicKeyHash> owners,
                                                  const BlockName& after,
                                                  const BlockName& last) const {
    light::PaymentFetch fetch{{{owners.begin(), owners.end()}, after, last}};
    while (auto question = fetch.question())
        if (auto taken = fetch.take(reply_to(*std::move(question)), url_); !taken)
            return unexpected{taken.error()};
    return std::move(fetch).result();
}

}  // namespace bezant::cli
