// SPDX-License-Identifier: Apache-2.0
#include "cli/node/server_watch.hpp"

#include <algorithm>

#include "node/serving/wallet_site.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

namespace {

using namespace std::chrono_literals;

constexpr auto trial_interval = 8s;
constexpr WebClient::Patience trial_patience{4s, 5s};
constexpr auto notice_look_interval = 250ms;
constexpr std::size_t trial_reply_bytes_max = 64'000;

/// Returns why this is not the reply of the club's server, or an empty text. A server that is busy
/// or catches up has been reached.
std::string failure_in(const WebClient::Ended& ended) {
    if (!ended.reply)
        return ended.status == 421 ? "another node answers there" : ended.reply.error();
    const auto read = light::reply_from_bytes(*ended.reply);
    if (!read) return "another program answers there";
    const auto* const refusal = std::get_if<light::Refusal>(&*read);
    return refusal != nullptr && refusal->why == light::Refusal::Why::other_network
               ? "another club answers there"
               : "";
}

}  // namespace

ServerWatch::ServerWatch(boost::asio::io_context& loop, node::RunningNode& node,
                         serving::WalletServer* server, PageWish wish, bool tries_own,
                         spdlog::logger& log)
    : timer_(loop),
      node_(node),
      chain_(*node.participant().signed_chain()),
      server_(server),
      tries_own_(tries_own),
      page_(chain_, std::move(wish), node.about().data_folder, log),
      request_(
          encoded(light::Request{node.archive().parameters().genesis_hash, light::GetServers{}})),
      // A kept connection would hide a closed port and an expired certificate.
      client_(trial_reply_bytes_max, WebClient::Connections::fresh) {
    tick();
}

void ServerWatch::tick() {
    if (!client_.is_idle()) {
        for (const WebClient::Ended& ended : client_.wait(trial_patience, 0ms))
            end_trial(ended.number, failure_in(ended));
    }
    if (Clock::now() - looked_at_ >= notice_look_interval) {
        looked_at_ = Clock::now();
        begin_trials();
        page_.choose(found_);
        if (server_ != nullptr) server_->set_page(found_.page);
    }
    if (found_ != chain_.servers().trials())
        node_.handle(SigningInput{SigningInput::Kind::servers, encoded(found_)});
    timer_.expires_after(client_.is_idle() ? notice_look_interval : 20ms);
    timer_.async_wait([this](const auto& cancelled) {
        if (!cancelled) tick();
    });
}

/// Returns why a signed URL gets no request, or an empty text.
std::string ServerWatch::objection_to(const std::string& url) const {
    if (!light::is_server_url(url)) return "it is no URL";
    const bool has_local_peer = std::ranges::any_of(chain_.peers().all(), [](const auto& each) {
        return each.second.host && is_loopback(*each.second.host);
    });
    const bool is_own = server_ != nullptr && server_->urls().front() == url;
    return light::is_loopback_url(url) && !has_local_peer && !is_own ? "it is a loopback address"
                                                                     : "";
}

// A new notice means that its node has just started, so its server is tried at once.
void ServerWatch::begin_trials() {
    std::map<ServerId, Trial> earlier = std::exchange(trials_, {});
    for (const MemberServer& server : chain_.servers().listed()) {
        if (server.is_own && !tries_own_) continue;
        const ServerNotice& notice = server.notice;
        const ServerId id = notice.id();
        Trial& trial = trials_[id] =
            earlier[id].notice == notice.number ? earlier[id] : Trial{notice.number};
        if (Clock::now() < trial.due_at) continue;
        trial.due_at = Clock::now() + trial_interval;
        const std::string target =
            std::string{light::request_path} + serving::trial_query(notice.key);
        if (std::string objection = objection_to(notice.url); !objection.empty())
            end_trial(id, std::move(objection));
        else
            client_.post(id, notice.url + target, request_);
    }
    std::erase_if(found_.failures,
                  [this](const auto& each) { return !trials_.contains(each.first); });
}

// The first failures are often those of a proxy that still starts, so they are soon tried again.
void ServerWatch::end_trial(ServerId id, std::string failure) {
    const auto found = trials_.find(id);
    if (found == trials_.end()) return;
    Trial& trial = found->second;
    trial.failures = failure.empty() ? 0 : std::min(trial.failures + 1, 8U);
    if (trial.failures > 0)
        trial.due_at = std::min(trial.due_at, Clock::now() + trial.failures * 1s);
    failure.resize(std::min(failure.size(), ServerTrials::failure_bytes_max));
    found_.failures[id] = std::move(failure);
}

}  // namespace bezant::cli
