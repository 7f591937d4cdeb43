// SPDX-License-Identifier: Apache-2.0
#include "cli/client/web_client.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <map>
#include <optional>

#include "node/peers/name_lookup.hpp"
#include "system/http/as_result.hpp"
#include "system/http/endpoint.hpp"
#include "system/os/file.hpp"
#include "system/os/machine.hpp"

namespace bezant::cli {

namespace web_client {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using Clock = std::chrono::steady_clock;
using Failure = boost::system::error_code;
using Parser = http::response_parser<http::string_body>;
template <class Value>
using Step = asio::awaitable<Result<Value, std::string>>;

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

unexpected<std::string> because_of(const Failure& failure) {
    if (failure == asio::error::eof || failure == asio::ssl::error::stream_truncated ||
        failure == http::error::partial_message)
        return unexpected{std::string{"it closed the connection"}};
    if (failure == http::error::body_limit) return unexpected{std::string{"its reply is too long"}};
    if (failure.category() == make_error_code(http::error::bad_version).category())
        return unexpected{std::string{"its reply is not HTTP"}};
    std::string text = failure.message();
    if (text.size() > 1 && std::islower(static_cast<unsigned char>(text[1])) != 0)
        text[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(text[0])));
    return unexpected{std::move(text)};
}

/// Gives the parser what it takes of the bytes. Returns an error other than that it needs more.
Failure feed(Parser& parser, boost::beast::flat_buffer& bytes) {
    Failure failure;
    while (!failure && bytes.size() > 0 && !parser.is_done())
        bytes.consume(parser.put(bytes.data(), failure));
    return failure == http::error::need_more ? Failure{} : failure;
}

}  // namespace

/// A connection to one server, for one request at a time.
class Line {
public:
    Line(asio::io_context& loop, asio::ssl::context& tls, Url url, std::size_t bytes_max)
        : loop_(loop), tls_(tls), url_(std::move(url)), bytes_max_(bytes_max) {}

    void begin(std::uint64_t number, ByteView body) {
        open_ = number;
        begun_ = heard_ = Clock::now();
        request_ = fmt::format(
            "POST {} HTTP/1.1\r\nHost: {}\r\nContent-Type: application/octet-stream\r\n"
            "Content-Length: {}\r\n\r\n",
            url_.path, url_.authority, body.size());
        request_.append(body.begin(), body.end());
    }

    Step<Bytes> exchange() {
        if (std::exchange(is_kept_, false)) {
            auto reply = co_await ask();
            if (reply || heard_ != begun_ || !open_) co_return reply;
        }
        const auto connected = co_await connect();
        if (!connected) co_return unexpected{connected.error()};
        co_return co_await ask();
    }

    /// Returns the number of the open request, which it then forgets.
    std::optional<std::uint64_t> take_open() { return std::exchange(open_, std::nullopt); }
    [[nodiscard]] bool is_open() const { return open_.has_value(); }

    /// Returns why its request has taken too long, or an empty text.
    [[nodiscard]] std::string lateness(WebClient::Patience patience) const {
        if (!open_) return {};
        if (Clock::now() - heard_ > patience.silence)
            return fmt::format("silent for {} s", patience.silence.count());
        if (Clock::now() - begun_ > patience.total)
            return fmt::format("no whole reply in {} s", patience.total.count());
        return {};
    }

    /// Ends the request. Nothing else may be called afterwards.
    void cancel() {
        open_.reset();
        Failure ignored;
        if (stream_) stream_->next_layer().close(ignored);
    }

private:
    Step<void> connect() {
        if (!url_.host) co_return unexpected{std::string{"its URL has no valid host and port"}};
        const auto addresses = co_await node::look_up(*url_.host);
        if (!addresses) co_return unexpected{std::string{"its name is not known"}};
        Failure failure = asio::error::operation_aborted;
        for (std::size_t i = 0; i < addresses->size() && failure && open_; ++i) {
            stream_.emplace(loop_, tls_);
            std::tie(failure) = co_await stream_->next_layer().async_connect(
                system::endpoint_of((*addresses)[i]), system::as_result);
        }
        if (failure) co_return because_of(failure);
        stream_->next_layer().set_option(asio::ip::tcp::no_delay{true}, failure);
        if (!url_.has_tls) co_return Result<void, std::string>{};
        co_return co_await shake_hands();
    }

    /// Tells OpenSSL for which host the certificate must be.
    [[nodiscard]] bool expect_host() {
        SSL* const ssl = stream_->native_handle();
        std::string host = url_.host->host();
        if (url_.host->address()) {
            std::erase_if(host, [](char each) { return each == '[' || each == ']'; });
            return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host.c_str()) == 1;
        }
        return SSL_set1_host(ssl, host.c_str()) == 1 &&
               SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name,
                        host.data()) == 1;
    }

    Step<void> shake_hands() {
        if (!expect_host()) co_return unexpected{std::string{"TLS cannot check such a host"}};
        const auto [failure] =
            co_await stream_->async_handshake(asio::ssl::stream_base::client, system::as_result);
        if (!failure) co_return Result<void, std::string>{};
        const long verdict = SSL_get_verify_result(stream_->native_handle());
        if (verdict == X509_V_OK) co_return unexpected{"TLS fails: " + because_of(failure).error()};
        co_return unexpected{
            fmt::format("its certificate is refused: {}", X509_verify_cert_error_string(verdict))};
    }

    asio::awaitable<std::tuple<Failure, std::size_t>> send() {
        const auto bytes = asio::buffer(request_);
        if (url_.has_tls) return asio::async_write(*stream_, bytes, system::as_result);
        return asio::async_write(stream_->next_layer(), bytes, system::as_result);
    }

    asio::awaitable<std::tuple<Failure, std::size_t>> receive(asio::mutable_buffer space) {
        if (url_.has_tls) return stream_->async_read_some(space, system::as_result);
        return stream_->next_layer().async_read_some(space, system::as_result);
    }

    Step<Bytes> ask() {
        constexpr std::size_t piece_bytes = 65'536;
        Parser parser;
        parser.body_limit(bytes_max_);
        boost::beast::flat_buffer unread;
        Failure failure = std::get<0>(co_await send());
        while (!failure && !parser.is_done()) {
            const auto [lost, size] = co_await receive(unread.prepare(piece_bytes));
            unread.commit(size);
            if (size > 0) heard_ = Clock::now();
            failure = lost ? lost : feed(parser, unread);
            if (unread.size() > bytes_max_) failure = http::error::body_limit;
            if (lost == asio::error::eof && parser.is_header_done()) parser.put_eof(failure);
            if (parser.is_header_done() && parser.get().result() != http::status::ok)
                co_return unexpected{fmt::format("HTTP status {}", parser.get().result_int())};
        }
        if (failure) co_return because_of(failure);
        is_kept_ = parser.keep_alive() && unread.size() == 0;
        co_return Bytes(parser.get().body().begin(), parser.get().body().end());
    }

    asio::io_context& loop_;
    asio::ssl::context& tls_;
    Url url_;
    std::size_t bytes_max_;
    std::optional<asio::ssl::stream<asio::ip::tcp::socket>> stream_;
    bool is_kept_ = false;  ///< the connection has served a request, and may serve another
    std::optional<std::uint64_t> open_;
    std::string request_;
    Clock::time_point begun_;
    Clock::time_point heard_;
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
    boost::asio::co_spawn(state_->loop, line->exchange(),
                          [state = state_.get(), line](const std::exception_ptr& bug,
                                                       Result<Bytes, std::string> reply) {
                              if (bug) std::rethrow_exception(bug);
                              if (const auto open = line->take_open())
                                  state->ended.push_back({*open, std::move(reply)});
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
