// SPDX-License-Identifier: Apache-2.0
#include "cli/node/wallet_serving.hpp"

#include <fmt/format.h>
#include <spdlog/logger.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <utility>

#include "cli/class/own_addresses.hpp"
#include "cli/client/qr_code.hpp"
#include "cli/common/terminal.hpp"
#include "cli/node/public_name.hpp"
#include "cli/site/static_site.hpp"
#include "cli/view/flag_address.hpp"
#include "core/base/result.hpp"
#include "node/nonblocking_output.hpp"
#include "node/serving/wallet_files.hpp"
#include "system/http/listen.hpp"
#include "wallet/light/link.hpp"

namespace bezant::cli {

namespace {

/// Reads the files of the phone's wallet, which cmake/BezantSite.cmake has built.
Result<serving::WalletFiles> read_wallet_page() {
    serving::WalletFiles files;
    for (const char* name :
         {serving::wallet_page_name, "wallet.js", "wallet.css", "worker.js", "wallet.wasm",
          "desk.wasm", "offline.js", "wallet.webmanifest", "icon.svg"}) {
        auto content = site_file("wallet/" + std::string{name} + ".gz");
        if (!content) return unexpected(content.error());
        files[name] = *std::move(content);
    }
    return files;
}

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

/// Lets only the proxy reach the server, and with --keep-plain also the private network.
void make_public(const NodeFlags& flags, serving::WalletServerOptions& options) {
    const Host any = options.address.host == Host{} ? Host{} : ipv4_host(0, 0, 0, 0);
    options.address.host = flags.keeps_plain ? any : ipv4_host(127, 0, 0, 1);
    options.clients = serving::PlainClients::with_private_address;
    options.urls = [url = "https://" + public_name_in(flags.public_name).value()](
                       const NetworkAddress& listening) {
        std::vector<std::string> urls;
        if (!is_loopback(listening.host)) urls = own_urls(listening);
        std::erase_if(
            urls, [](const std::string& each) { return reach_of_url(each) != UrlReach::network; });
        urls.insert(urls.begin(), url);
        return urls;
    };
}

Result<serving::WalletServerOptions> server_options_of(const NodeFlags& flags,
                                                       const std::string& url) {
    const auto address = flag_address("--serve-wallets", flags.serve_wallets);
    if (!address) return unexpected{address.error()};
    if (!flags.index) {
        return unexpected{usage_error("--serve-wallets needs the index of addresses",
                                      "add --index, or index = true in the configuration")};
    }
    serving::WalletServerOptions options{.address = *address, .urls = own_urls};
    if (!url.empty()) options.urls = [url](const NetworkAddress&) { return std::vector{url}; };
    if (flags.plain_http == "local") options.clients = serving::PlainClients::local;
    if (!flags.public_name.empty()) make_public(flags, options);
    const auto room = room_for_wallets(flags);
    if (!room) return unexpected{room.error()};
    options.connections_max = *room;
    return options;
}

Result<std::unique_ptr<serving::WalletServer>> start_wallet_server(
    boost::asio::io_context& loop, node::RunningNode& node, serving::WalletServerOptions& options,
    spdlog::logger& lines) {
    if (auto files = read_wallet_page()) {
        options.files = *std::move(files);
    } else {
        lines.warn("only command-line wallets are served, and none in a browser: {}; {}",
                   files.error().what, files.error().advice);
    }
    if (options.connections_max < serving::connections_max) {
        lines.warn(
            "the limit of open files leaves room for {} wallets at once; for {}, raise it by {}",
            options.connections_max, serving::connections_max,
            serving::connections_max - options.connections_max);
    }
    auto server = serving::WalletServer::start(loop, node, options);
    if (server) return server;
    return unexpected{
        environment_error(server.error().what, "choose another address with --serve-wallets")};
}

}  // namespace

Result<WalletServingOptions> wallet_serving_options(const NodeFlags& flags) {
    const auto url = public_url("--wallets-url", flags.wallets_url);
    if (!url) return unexpected{url.error()};
    const auto page = public_url("--wallets-page", flags.wallets_page);
    if (!page) return unexpected{page.error()};
    if (!url->empty() && !flags.public_name.empty())
        return unexpected{usage_error("--public and --wallets-url both name this node's address",
                                      "leave one out")};
    WalletServingOptions options{
        .server = {},
        .page = {page->empty() ? flags.invited_page : *page, !page->empty()},
        .is_url_named = !url->empty() || !flags.public_name.empty()};
    if (flags.serve_wallets.empty()) {
        if (!page->empty()) {
            return unexpected{
                usage_error("--wallets-page: this node serves no wallets", "add --serve-wallets")};
        }
        if (!options.is_url_named) return options;
        return unexpected{usage_error(fmt::format("{}: this node serves no wallets",
                                                  url->empty() ? "--public" : "--wallets-url"),
                                      "add --serve-wallets with the address that the proxy calls")};
    }
    auto server = server_options_of(flags, *url);
    if (!server) return unexpected{server.error()};
    server->page = options.page.url;
    options.server = *std::move(server);
    return options;
}

Result<std::unique_ptr<WalletServing>> WalletServing::start(boost::asio::io_context& loop,
                                                            node::RunningNode& node,
                                                            WalletServingOptions options,
                                                            const node::Log& log) {
    spdlog::logger& lines = log.of(node::LogCategory::wallet);
    std::unique_ptr<WalletServing> all{new WalletServing{loop}};
    if (options.server) {
        auto server = start_wallet_server(loop, node, *options.server, lines);
        if (!server) return unexpected{server.error()};
        all->server_ = *std::move(server);
        all->has_page_ = !options.server->files.empty();
    }
    const bool is_signed = node.archive().parameters().is_signed();
    all->url_watch_.emplace(loop, node, all->server(), lines);
    if (is_signed)
        all->server_watch_.emplace(loop, node, all->server(), options.page, options.is_url_named,
                                   lines);
    if (!all->server_) return all;
    lines.info("serving wallets at {}; invitation: {}", to_text(all->server_->address()),
               all->server_->invitations().front());
    all->print_invitation();
    all->watch_invitation(is_signed);
    return all;
}

/// The QR code is for phones, so it needs their page. A node goes on if nobody reads its output.
void WalletServing::print_invitation() {
    const std::vector<std::string> links = server_->invitations();
    const std::size_t first_own = links.size() - std::min(links.size(), server_->urls().size());
    printed_ = links.front();
    std::string text = fmt::format("Invitation for wallets: {}\n", links.front());
    if (!has_page_) {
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
    if (const std::string desk = server_->desk_link(); !desk.empty()) {
        text +=
            fmt::format("The treasurer opens her desk {}, with her seed phrase:\n{}\n",
                        has_tls(desk) ? "in any browser" : "in a browser on this machine", desk);
    }
    node::NonblockingOutput{stdout}.write(text);
}

// The invitation to a mined network changes with each block, so there only its URL counts.
void WalletServing::watch_invitation(bool is_signed) {
    timer_.expires_after(std::chrono::seconds{is_signed ? 2 : 60});
    timer_.async_wait([this, is_signed](const auto& cancelled) {
        if (cancelled) return;
        const std::string link = server_->invitations().front();
        if (is_signed ? link != printed_ : !printed_.starts_with(link.substr(0, link.find('#'))))
            print_invitation();
        watch_invitation(is_signed);
    });
}

}  // namespace bezant::cli
