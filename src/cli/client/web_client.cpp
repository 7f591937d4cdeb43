// SPDX-License-Identifier: Apache-2.0
#include "cli/client/web_client.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>

#include "node/rpc/client/http_connection.hpp"
#include "system/os/file.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace web_client {

using Clock = std::chrono::steady_clock;

struct Url {
    bool has_tls = false;
    std::string authority;  ///< the host and, if the URL has one, the port
    std::string path;
    std::optional<node::PeerName> host;
};

namespace {

Url url_in(const std::string& text) {
    const std::size_t begin = text.find("://") + 3;
    const std::size_t end = text.find('/', begin);
    Url url{.has_tls = text.starts_with("https"),
            .authority = text.substr(begin, end - begin),
            .path = text.substr(end),
            .host = {}};
    const bool has_port = url.authority.contains(':') && !url.authority.ends_with(']');
    const char* const usual_port = url.has_tls ? ":443" : ":80";
    url.host = node::PeerName::from_text(has_port ? url.authority : url.authority + usual_port);
    return url;
}

}  // namespace

/// The requests to one URL, one at a time.
class Line {
public:
    Line(boost::asio::io_context& loop, boost::asio::ssl::context& tls, Url url,
         std::size_t bytes_max)
        : url_(std::move(url)),
          connection_(loop, {.host = url_.host,
                             .tls = url_.has_tls ? &tls : nullptr,
                             .reply_bytes_max = bytes_max,
                             .needs_status_200 = true}) {}

    void begin(std::uint64_t number, ByteView body) {
        open_ = number;
        begun_ = Clock::now();
        request_ = rpc::post_request(url_.authority, url_.path,
                                     "Content-Type: application/octet-stream\r\n",
                                     std::string{body.begin(), body.end()});
    }

    rpc::HttpConnection::Step<rpc::CallReply> exchange() {
        if (connection_.is_kept()) {
            auto reply = co_await connection_.ask(request_);
            if (reply || connection_.heard() > begun_ || !open_) co_return reply;
        }
        const auto connected = co_await connection_.connect();
        if (!connected) co_return unexpected{connected.error()};
        co_return co_await connection_.ask(request_);
    }

    /// Returns the number of the open request, which it then forgets.
    std::optional<std::uint64_t> take_open() { return std::exchange(open_, std::nullopt); }
    [[nodiscard]] bool is_open() const { return open_.has_value(); }

    /// Returns why its request has taken too long, or an empty text.
    [[nodiscard]] std::string lateness(WebClient::Patience patience) const {
        if (!open_) return {};
        if (Clock::now() - std::max(begun_, connection_.heard()) > patience.silence)
            return fmt::format("silent for {} s", patience.silence.count());
        if (Clock::now() - begun_ > patience.total)
            return fmt::format("no whole reply in {} s", patience.total.count());
        return {};
    }

    /// Ends the request. Nothing else may be called afterwards.
    void cancel() {
        open_.reset();
        connection_.cancel();
    }

private:
    Url url_;
    rpc::HttpConnection connection_;
    std::optional<std::uint64_t> open_;
    std::string request_;
    Clock::time_point begun_;
};

}  // namespace web_client

struct WebClient::State {
    std::size_t reply_bytes_max = 0;
    boost::asio::ssl::context tls{boost::asio::ssl::context::tls_client};
    bool has_authorities = false;
    boost::asio::io_context loop;
    std::map<std::string, std::shared_ptr<web_client::Line>> lines;
    std::vector<Ended> ended;
};

WebClient::WebClient(std::size_t reply_bytes_max) : state_(std::make_unique<State>()) {
    state_->reply_bytes_max = reply_bytes_max;
    state_->tls.set_verify_mode(boost::asio::ssl::verify_peer);
    SSL_CTX_set_min_proto_version(state_->tls.native_handle(), TLS1_2_VERSION);
}

WebClient::~WebClient() = default;

namespace {

/// The OpenSSL of a release does not know where this system keeps them. SSL_CERT_FILE overrides
/// them.
void trust_authorities(SSL_CTX* tls) {
    SSL_CTX_set_default_verify_paths(tls);
    if (std::getenv(X509_get_default_cert_file_env()) != nullptr ||
        system::is_taken(X509_get_default_cert_file()))
        return;
    const system::Authorities trusted = system::trusted_authorities();
    if (!trusted.file.empty()) SSL_CTX_load_verify_file(tls, trusted.file.c_str());
    for (const Bytes& bytes : trusted.certificates) {
        const Byte* next = bytes.data();
        X509* const certificate = d2i_X509(nullptr, &next, static_cast<long>(bytes.size()));
        if (certificate != nullptr) X509_STORE_add_cert(SSL_CTX_get_cert_store(tls), certificate);
        X509_free(certificate);
    }
}

}  // namespace

void WebClient::post(std::uint64_t number, const std::string& url, ByteView body) {
    // Reading the authorities takes longer than all else that a command does.
    if (url.starts_with("https") && !std::exchange(state_->has_authorities, true))
        trust_authorities(state_->tls.native_handle());
    auto& line = state_->lines[url];
    if (line && line->is_open()) std::exchange(line, nullptr)->cancel();
    if (!line) {
        line = std::make_shared<web_client::Line>(state_->loop, state_->tls,
                                                  web_client::url_in(url), state_->reply_bytes_max);
    }
    line->begin(number, body);
    boost::asio::co_spawn(
        state_->loop, line->exchange(),
        [state = state_.get(), line](const std::exception_ptr& bug,
                                     const Result<rpc::CallReply, std::string>& reply) {
            if (bug) std::rethrow_exception(bug);
            const auto open = line->take_open();
            if (open && !reply) state->ended.push_back({*open, unexpected{reply.error()}});
            if (open && reply)
                state->ended.push_back({*open, Bytes(reply->body.begin(), reply->body.end())});
        });
}

std::vector<WebClient::Ended> WebClient::wait(Patience patience,
                                              std::chrono::milliseconds longest) {
    const auto end = std::chrono::steady_clock::now() + longest;
    const auto work = boost::asio::make_work_guard(state_->loop);
    state_->loop.restart();
    while (state_->ended.empty() && state_->loop.run_one_until(end) > 0) {
    }
    state_->loop.poll();  // a server is not silent if its bytes wait here
    for (auto each = state_->lines.begin(); each != state_->lines.end();) {
        std::string why = each->second->lateness(patience);
        if (why.empty()) {
            ++each;
            continue;
        }
        state_->ended.push_back({*each->second->take_open(), unexpected{std::move(why)}});
        each->second->cancel();
        each = state_->lines.erase(each);
    }
    return std::exchange(state_->ended, {});
}

void WebClient::close_idle() {
    std::erase_if(state_->lines, [](const auto& each) { return !each.second->is_open(); });
}

bool WebClient::is_idle() const {
    return std::ranges::none_of(state_->lines,
                                [](const auto& each) { return each.second->is_open(); });
}

}  // namespace bezant::cli
