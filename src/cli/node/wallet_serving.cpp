// SPDX-License-Identifier: Apache-2.0
#include "cli/node/wallet_serving.hpp"

#include <fmt/format.h>
#include <spdlog/logger.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "cli/class/own_addresses.hpp"
#include "cli/client/qr_code.hpp"
#include "cli/common/terminal.hpp"
#include "cli/node/wallet_page.hpp"
#include "cli/view/flag_address.hpp"
#include "core/light/link.hpp"
#include "node/nonblocking_output.hpp"
#include "system/files.hpp"
#include "system/http/listen.hpp"
#include "system/private_file.hpp"

namespace bezant::cli {

namespace {

/// Returns how many files the node may have open at once without its wallets.
std::size_t files_of_node(const NodeFlags& flags) {
    constexpr std::size_t others = 64;  // logs, the store's writes, listening sockets, dials
    const std::size_t handshakes =
        std::max(node::InboundLimits{}.handshakes_max, flags.inbound_per_group + 4);
    const bool has_stratum = flags.stratum || !flags.stratum_listen.empty();
    return static_cast<std::size_t>(store::DatabaseOptions{}.open_files_max) + flags.inbound +
           handshakes + flags.outbound + flags.connect.size() +
           system::HttpServerOptions{}.connections_max + (has_stratum ? stratum::clients_max : 0) +
           others;
}

Result<std::size_t> room_for_wallets(const NodeFlags& flags) {
    constexpr std::size_t connections_min = 16;
    const std::size_t own = files_of_node(flags);
    const std::size_t allowed = system::allow_open_files(own + serving::connections_max);
    if (allowed >= own + connections_min) return allowed - own;
    return unexpected{environment_error(
        fmt::format("--serve-wallets: this process may open {} files, and the node needs {} of "
                    "them for its store and peers",
                    allowed, own),
        fmt::format("allow {} files, with 'ulimit -n' or LimitNOFILE",
                    own + serving::connections_max))};
}

Result<std::string> public_url(std::string_view flag, const std::string& text) {
    if (text.empty()) return text;
    const auto link = light::link_from_text(text);
    if (link && !link->server.empty() && text.contains("://") &&
        text.find_first_of("#?") == std::string::npos)
        return link->server;
    return unexpected{usage_error(fmt::format("{}: {} is not the URL of a server", flag, text),
                                  "write it as https://pay.example.org")};
}

std::vector<std::string> own_urls(const NetworkAddress& listening) {
    std::vector<std::string> urls = web_addresses(listening);
    if (urls.empty()) urls = web_addresses({ipv4_host(127, 0, 0, 1), listening.port});
    for (std::string& url : urls) url.pop_back();
    return urls;
}

bool is_local(const std::string& url) { return url.starts_with("http://127.0.0.1:"); }

/// The QR code is for phones, so it needs their page. A node goes on if nobody reads its output.
void print_wallet_invitation(const serving::WalletServer& server, bool has_page) {
    const std::vector<std::string> links = server.invitations();
    const std::size_t first_own = links.size() - std::min(links.size(), server.urls().size());
    std::string text = fmt::format("Invitation for wallets: {}\n", links.front());
    if (!has_page) {
        text +=
            "It works only with command-line wallets: this program lacks the page for phones.\n";
    } else if (isatty(STDOUT_FILENO) == 1) {
        text += qr_code_text(links.front(), output_style(Colour::automatic));
    }
    for (std::size_t i = 1; i < links.size(); ++i) {
        text += i == first_own ? "For a newcomer while that server is off: "
                               : "On another network of this machine: ";
        text += links[i] + '\n';
    }
    node::NonblockingOutput{stdout}.write(text);
}

}  // namespace

Result<std::optional<serving::WalletServerOptions>> wallet_server_options(const NodeFlags& flags) {
    const auto url = public_url("--wallets-url", flags.wallets_url);
    if (!url) return unexpected{url.error()};
    const auto page = public_url("--wallets-page", flags.wallets_page);
    if (!page) return unexpected{page.error()};
    if (flags.serve_wallets.empty()) {
        if (!page->empty()) {
            return unexpected{
                usage_error("--wallets-page: this node serves no wallets", "add --serve-wallets")};
        }
        if (url->empty()) return std::nullopt;
        return unexpected{usage_error("--wallets-url: this node serves no wallets",
                                      "add --serve-wallets with the address that the proxy calls")};
    }
    const auto address = flag_address("--serve-wallets", flags.serve_wallets);
    if (!address) return unexpected{address.error()};
    if (!flags.index) {
        return unexpected{usage_error("--serve-wallets needs the index of addresses",
                                      "add --index, or index = true in the configuration")};
    }
    serving::WalletServerOptions options{.address = *address, .urls = own_urls, .page = *page};
    if (!url->empty())
        options.urls = [text = *url](const NetworkAddress&) { return std::vector{text}; };
    const auto room = room_for_wallets(flags);
    if (!room) return unexpected{room.error()};
    options.connections_max = *room;
    return options;
}

Result<std::unique_ptr<serving::WalletServer>> start_wallet_server(
    boost::asio::io_context& loop, node::RunningNode& node,
    std::optional<serving::WalletServerOptions> options, const node::Log& log) {
    if (!options) return nullptr;
    spdlog::logger& lines = log.of(node::LogCategory::wallet);
    if (auto files = read_wallet_page()) {
        options->files = *std::move(files);
    } else {
        lines.warn("only command-line wallets are served, and none in a browser: {}; {}",
                   files.error().what, files.error().advice);
    }
    if (options->connections_max < serving::connections_max) {
        lines.warn(
            "the limit of open files leaves room for {} wallets at once; for {}, raise it by {}",
            options->connections_max, serving::connections_max,
            serving::connections_max - options->connections_max);
    }
    auto server = serving::WalletServer::start(loop, node, *options);
    if (!server) {
        return unexpected{
            environment_error(server.error().what, "choose another address with --serve-wallets")};
    }
    lines.info("serving wallets at {}; invitation: {}", to_text((*server)->address()),
               (*server)->invitations().front());
    print_wallet_invitation(**server, !options->files.empty());
    return *std::move(server);
}

NewInvitations::NewInvitations(boost::asio::io_context& loop, node::RunningNode& node,
                               const serving::WalletServer* server)
    : timer_(loop), node_(node), archive_(node.archive()), server_(server) {
    if (server == nullptr || !archive_.parameters().is_signed()) return;
    node.add_listener(*this);
    watch_servers();
}

void NewInvitations::watch_servers() {
    timer_.expires_after(std::chrono::seconds{5});
    timer_.async_wait([this](const auto& cancelled) {
        if (cancelled) return;
        if (server_->other_servers() != printed_servers_) print();
        watch_servers();
    });
}

void NewInvitations::print() {
    printed_servers_ = server_->other_servers();
    print_wallet_invitation(*server_, read_wallet_page().has_value());
}

void NewInvitations::noticed(const Notice& notice, Time /*now*/) {
    const auto* moved = std::get_if<TipMoved>(&notice);
    if (moved != nullptr && hands_over(archive_.blocks()[moved->change.to].header)) print();
}

UrlWatch::UrlWatch(boost::asio::io_context& loop, node::RunningNode& node,
                   serving::WalletServer* server, const node::Log& log)
    : timer_(loop),
      node_(node),
      file_(std::filesystem::path{node.about().data_folder} / "wallets.url"),
      server_(server),
      log_(log.of(node::LogCategory::wallet)) {
    if (server == nullptr) {
        announce({});
        return;
    }
    const Bytes stored = system::read_file(file_, 2 * light::url_bytes_max + 1).value_or(Bytes{});
    const std::string lines{stored.begin(), stored.end()};
    url_ = lines.substr(0, lines.find('\n'));
    server->set_former_url(lines.substr(std::min(url_.size() + 1, lines.size())));
    look(true);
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
            "RestrictAddressFamilies. Change that, or set wallets-url to the URL at which phones "
            "reach this node",
            url);
    }
    lacks_address_ = lacks_address;
}

void UrlWatch::look(bool is_first) {
    timer_.expires_after(std::chrono::minutes{1});
    timer_.async_wait([this](const auto& cancelled) {
        if (!cancelled) look(false);
    });
    const std::vector<std::string> urls = server_->urls();
    const std::string& url = urls.front();
    warn_of_loopback(url);
    announce(lacks_address_ && !url_.empty() ? url_ : url);
    // A machine without a network has not moved, and nobody had a wallet at its loopback address.
    const bool is_new = url_.empty() || (is_local(url_) && !is_local(url));
    if (!is_new && (is_local(url) != is_local(url_) || std::ranges::count(urls, url_) > 0)) return;
    const std::string former = is_new ? "" : url_;
    url_ = url;
    server_->set_former_url(former);
    if (!is_new) {
        log_.warn(
            "this node's address has changed from {} to {}, so phones do not find their wallets, "
            "and printed codes lead nowhere. No money is lost. Get the old address back if you "
            "can. Otherwise members open the new invitation and restore from their seed phrases, "
            "command-line wallets add it with --server, and you print the codes again",
            former, url);
    }
    if (!is_first) print_wallet_invitation(*server_, read_wallet_page().has_value());
    if (const auto written = system::write_private_file(file_, as_bytes(url + '\n' + former));
        !written)
        log_.warn(written.error().what);
}

}  // namespace bezant::cli
