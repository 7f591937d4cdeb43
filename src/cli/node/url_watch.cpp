// SPDX-License-Identifier: Apache-2.0
#include "cli/node/url_watch.hpp"

#include <fmt/format.h>
#include <spdlog/logger.h>

#include <algorithm>
#include <sstream>

#include "cli/class/own_addresses.hpp"
#include "system/files.hpp"
#include "system/private_file.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

namespace {

constexpr const char* url_history_name = "wallets.url";
constexpr std::string_view unused_mark = "unused";

bool is_local(const std::string& url) { return url.starts_with("http://127.0.0.1:"); }

}  // namespace

UrlHistory UrlHistory::of(const std::filesystem::path& folder) {
    const Bytes stored =
        system::read_file(folder / url_history_name, 3 * light::url_bytes_max).value_or(Bytes{});
    std::istringstream lines{std::string{stored.begin(), stored.end()}};
    UrlHistory history;
    std::string mark;
    for (std::string* const line : {&history.url, &history.former, &mark})
        std::getline(lines, *line);
    history.is_plain_used =
        mark != unused_mark && history.url.starts_with("http:") && !is_local(history.url);
    return history;
}

UrlWatch::UrlWatch(boost::asio::io_context& loop, node::RunningNode& node,
                   serving::WalletServer* server, spdlog::logger& log)
    : timer_(loop),
      node_(node),
      server_(server),
      log_(log),
      history_(UrlHistory::of(node.about().data_folder)) {
    if (server == nullptr) {
        announce({});
        return;
    }
    if (history_.is_plain_used) server->note_plain_used();
    look();
}

UrlWatch::~UrlWatch() {
    if (server_ != nullptr) store();
}

void UrlWatch::announce(const std::string& url) {
    if (std::exchange(announced_, url) == url || !node_.archive().parameters().is_signed()) return;
    node_.handle(SigningInput{SigningInput::Kind::serve, {url.begin(), url.end()}});
}

void UrlWatch::warn_of_loopback(const std::string& url) {
    const bool lacks_address = is_local(url) && web_addresses(server_->address()).empty();
    if (lacks_address && !lacks_address_) {
        log_.warn(
            "invitations, requests and vouchers name {}, which no phone can reach. This node finds "
            "no other address: the machine is on no network, or its service forbids AF_NETLINK in "
            "RestrictAddressFamilies. With only IPv6, set serve-wallets to [::]:7434. Otherwise "
            "change that, or set wallets-url to the URL at which phones "
            "reach this node",
            url);
    }
    lacks_address_ = lacks_address;
}

// A machine without a network has not moved. Nobody had a wallet at its loopback address, or at an
// address that no wallet has used before the machine got TLS.
void UrlWatch::note_move(const std::vector<std::string>& urls) {
    const std::string& url = urls.front();
    const std::string& known = history_.url;
    const bool is_new = known.empty() || (is_local(known) && !is_local(url)) ||
                        (has_tls(url) && !has_tls(known) && !history_.is_plain_used);
    if (is_new) {
        history_ = {url, {}, false};
        return;
    }
    const bool is_offline = !has_tls(known) && web_addresses(server_->address()).empty();
    if (is_offline || is_local(url) != is_local(known) || std::ranges::count(urls, known) > 0)
        return;
    log_.warn(
        "this node's address has changed from {} to {}, so phones do not find their wallets, "
        "and printed codes lead nowhere. No money is lost. Get the old address back if you "
        "can. Otherwise members open the new invitation and restore from their seed phrases, "
        "command-line wallets add it with --server, and you print the codes again",
        known, url);
    history_ = {url, known, false};
}

void UrlWatch::look() {
    timer_.expires_after(std::chrono::seconds{2});
    timer_.async_wait([this](const auto& cancelled) {
        if (!cancelled) look();
    });
    const std::vector<std::string> urls = server_->urls();
    warn_of_loopback(urls.front());
    announce(lacks_address_ && !history_.url.empty() ? history_.url : urls.front());
    note_move(urls);
    server_->set_former_url(history_.former);
    store();
}

void UrlWatch::store() {
    history_.is_plain_used = server_->is_plain_used() && !has_tls(history_.url);
    if (std::exchange(stored_, history_) == history_) return;
    const std::string text = fmt::format("{}\n{}\n{}", history_.url, history_.former,
                                         history_.is_plain_used ? "" : unused_mark);
    const auto written = system::write_private_file(
        std::filesystem::path{node_.about().data_folder} / url_history_name, as_bytes(text));
    if (!written) log_.warn(written.error().what);
}

}  // namespace bezant::cli
