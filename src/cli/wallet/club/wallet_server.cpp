// SPDX-License-Identifier: Apache-2.0
#include "cli/wallet/club/wallet_server.hpp"

#include "cli/client/web_client.hpp"
#include "cli/wallet/light/joining.hpp"
#include "club/payment_fetch.hpp"

namespace bezant::cli {

/// Returns no bytes if the server is silent.
Bytes WalletServer::reply_to(light::Question question) const {
    WebClient client{light::reply_bytes_max};
    client.post(0, url_ + std::string{light::request_path},
                encoded(light::Request{genesis_, std::move(question)}));
    std::vector<WebClient::Ended> ended;
    while (ended.empty()) ended = client.wait(patience_with_only_server);
    return ended[0].reply.value_or(Bytes{});
}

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
