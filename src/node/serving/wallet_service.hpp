// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <string>

#include "node/rpc/served_wallets.hpp"
#include "node/serving/answers.hpp"
#include "node/serving/desk_status.hpp"
#include "node/serving/limits.hpp"
#include "node/serving/news_watch.hpp"
#include "node/serving/thread_share.hpp"
#include "node/serving/wallet_site.hpp"

namespace bezant::serving {

/// Returns who takes turns with a request. Only a proxy at 127.0.0.1 or ::1 may name another
/// client. If it names none, the request is a client of its own, made from its number: otherwise
/// all honest wallets would share one turn, and a client that forges names would get many. A public
/// IPv6 address counts as its network of 64 bits, which one subscriber gets.
[[nodiscard]] Host client_of(const system::RequestHead& head, std::uint64_t request);

/// Decides what each HTTP request at the port for wallets is answered, and when. All work for a
/// request, whatever it asks, takes a turn of the wallets' share of the thread.
class WalletService final : public system::HttpService {
public:
    /// The node must keep an index, and outlive the service or its `close`.
    WalletService(const boost::asio::any_io_executor& executor, node::RunningNode& node,
                  const WalletFiles& files);

    [[nodiscard]] WalletSite& site() { return site_; }
    void admit_only(PlainClients clients) { clients_ = clients; }
    /// Whether a wallet has asked from another machine, and so not through a proxy on this one.
    [[nodiscard]] bool is_used_directly() const { return is_used_directly_; }

    [[nodiscard]] std::optional<system::HttpResponse> refuse(
        const system::RequestHead& head) const override;
    [[nodiscard]] node::Task<system::HttpResponse> answer(const system::RequestHead& head,
                                                          std::string_view body) override;
    void hung_up(const system::RequestHead& head) override;
    [[nodiscard]] bool allows_pipelining() const override { return false; }
    void close() override;

    [[nodiscard]] const Answers& answers() const { return answers_; }
    /// Returns all counts but that of the connections.
    [[nodiscard]] rpc::ServedWallets::Counts counts() const;

private:
    class Visit;
    struct Draft;

    [[nodiscard]] node::Task<bool> take_turn(std::size_t line, const ThreadShare::Job& job,
                                             Visit& visit);
    [[nodiscard]] node::Task<system::HttpResponse> answer_file(const system::RequestHead& head,
                                                               std::string_view body, Visit& visit);
    [[nodiscard]] node::Task<std::string> answer_request(std::string_view body, Visit& visit);
    [[nodiscard]] Draft draft_for(const light::Request& request, Clock::time_point asked_at,
                                  NewsTiming& timing);

    boost::asio::any_io_executor executor_;
    node::RunningNode& node_;
    NewsWatch news_;
    Answers answers_;
    DeskStatus status_;
    WalletSite site_;
    ThreadShare share_;
    std::map<const system::RequestHead*, Pause*> visits_;
    std::uint64_t visit_count_ = 0;
    rpc::ServedWallets::Counts counts_;
    std::string own_trial_query_;
    PlainClients clients_ = PlainClients::all;
    bool is_used_directly_ = false;
};

}  // namespace bezant::serving
