// SPDX-License-Identifier: Apache-2.0
#include "system/http/http_server.hpp"

#include <fmt/chrono.h>
#include <algorithm>
#include <array>
#include <boost/asio.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <chrono>
#include <utility>

#include "system/http/as_result.hpp"
#include "system/http/connections.hpp"
#include "system/http/endpoint.hpp"
#include "system/http/guess_limit.hpp"
#include "system/http/gzip.hpp"
#include "system/http/listen.hpp"
#include "system/http/request_head.hpp"

namespace bezant::system {

namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using Tcp = asio::ip::tcp;

/// Buffer for what a client sends ahead of its answers: the head of the next request, and pipelined
/// requests. More stays in the socket.
constexpr std::size_t read_ahead_bytes = 65'536;
/// Most requests fit into so many bytes, and so take one call of the system.
constexpr std::size_t first_read_bytes = 4'096;

/// After the last answer, the server goes on reading for this long and ignores what it reads. If it
/// closed the socket at once, the system could discard the answer before the client has read it.
constexpr std::chrono::seconds linger_max{2};

std::chrono::microseconds wait_of(Duration span) {
    return std::chrono::microseconds{span.microseconds};
}

/// The form in which a request must be answered.
struct AnswerForm {
    unsigned version = 11;  ///< of HTTP, times ten
    bool keep_alive = false;
    bool has_body = true;  ///< false: only the headers are sent (RFC 9110, section 9.3.2)
    bool takes_gzip = false;
    bool takes_brotli = false;
};

/// Turns "GET http://HOST/PATH" into "GET /PATH" for that host (RFC 9112, section 3.2.2).
void to_origin_form(http::request_header<>& head) {
    for (const std::string_view scheme : {"http://", "https://"}) {
        if (!beast::iequals(head.target().substr(0, scheme.size()), scheme)) continue;
        const std::string rest{head.target().substr(scheme.size())};
        const std::size_t end = std::min(rest.find_first_of("/?"), rest.size());
        head.set(http::field::host, rest.substr(0, end));
        head.target(fmt::format("{}{}", rest[end] == '/' ? "" : "/", rest.substr(end)));
    }
}

std::string http_date() {
    const auto now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
    return fmt::format("{:%a, %d %b %Y %H:%M:%S} GMT", fmt::gmtime(now));
}

using Message = http::response<http::string_body>;

Message message_of(HttpResponse response, const AnswerForm& form) {
    Message message{static_cast<http::status>(response.status), form.version};
    message.set(http::field::server, "bezant");
    message.set(http::field::date, http_date());
    message.set(http::field::cache_control, "no-store");
    message.set("X-Content-Type-Options", "nosniff");
    const bool has_content = response.status != 204 && response.status != 304;
    if (has_content) message.set(http::field::content_type, response.content_type);
    if (!response.allow.empty()) message.set(http::field::allow, response.allow);
    if (response.asks_for_authorization)
        message.set(http::field::www_authenticate, "Basic realm=\"bezant\"");
    for (const auto& [name, value] : response.more_headers) message.set(name, value);
    message.keep_alive(form.keep_alive);
    message.body() = std::move(response.body);
    if (message[http::field::content_encoding] == "gzip") {
        message.set(http::field::vary, "Accept-Encoding");
        if (form.takes_brotli && !response.brotli.empty()) {
            message.set(http::field::content_encoding, "br");
            message.body() = response.brotli;
        } else if (!form.takes_gzip) {
            message.erase(http::field::content_encoding);
            message.body() = unpacked(message.body());
        }
    }
    if (has_content) message.prepare_payload();
    return message;
}

/// The answer to a request that cannot be read; nothing if the other end has gone.
std::optional<HttpResponse> response_to(const beast::error_code& error) {
    if (error == http::error::header_limit || error == http::error::buffer_overflow)
        return HttpResponse{.status = 431, .body = "the request line and headers are too long\n"};
    if (error == http::error::body_limit)
        return HttpResponse{.status = 413, .body = "the body of the request is too long\n"};
    const bool is_http = error.category() == make_error_code(http::error::bad_method).category();
    if (!is_http || error == http::error::end_of_stream || error == http::error::partial_message)
        return std::nullopt;
    return HttpResponse{.status = 400, .body = "this is not an HTTP request\n"};
}

/// Whether one of the headers that decide about access is repeated. This server and a proxy in
/// front of it could then read different ones.
bool repeats_header(const http::request_header<>& head) {
    return std::ranges::any_of(
        std::array{http::field::host, http::field::origin, http::field::authorization},
        [&](http::field name) { return head.count(name) > 1; });
}

}  // namespace

/// Shared by the server and its connections, and exists until the last of them is gone.
struct HttpServer::State : std::enable_shared_from_this<State> {
    State(asio::io_context& io, std::unique_ptr<HttpService> served, HttpServerOptions chosen)
        : loop(io), service(std::move(served)), options(std::move(chosen)) {}

    Result<void> listen(const NetworkAddress& address);
    void run();
    void stop();

    class Session;

    asio::awaitable<void> accept(Tcp::acceptor& acceptor);
    void reject(Tcp::socket socket);
    asio::awaitable<void> serve(Tcp::socket socket);

    asio::io_context& loop;
    std::unique_ptr<HttpService> service;
    HttpServerOptions options;
    std::vector<std::unique_ptr<Tcp::acceptor>> acceptors;
    Connections connections;
    GuessLimit guesses;
    bool stopped = false;
};

/// One connection. Its requests are answered one after the other, in their order.
class HttpServer::State::Session {
public:
    Session(State& server, Tcp::socket socket) : server_(server), stream_(std::move(socket)) {
        server_.connections.add(stream_);
        buffer_.reserve(first_read_bytes);
        beast::error_code gone;
        client_ = address_of(stream_.socket().remote_endpoint(gone)).host;
    }
    Session(const Session&) = delete;
    Session& operator=(const Session&) = delete;
    ~Session() { server_.connections.remove(stream_); }

    asio::awaitable<void> run() {
        bool goes_on = true;
        while (goes_on && !server_.stopped) goes_on = co_await answer_next();
        if (!server_.stopped && !is_upgraded_) co_await close();
    }

private:
    using Parser = http::request_parser<http::string_body>;

    /// Closes the connection so that the other end can still read the last answer.
    asio::awaitable<void> close() {
        beast::error_code failed;
        stream_.socket().shutdown(Tcp::socket::shutdown_send, failed);
        stream_.expires_after(linger_max);
        std::array<char, 4'096> ignored{};
        while (!failed && !server_.stopped) {
            const auto [error, bytes] =
                co_await stream_.async_read_some(asio::buffer(ignored), as_result);
            failed = error;
        }
    }

    /// Reads and answers one request. Returns false if the connection must end.
    asio::awaitable<bool> answer_next() {
        Parser parser;
        parser.header_limit(static_cast<std::uint32_t>(server_.options.head_bytes_max));
        parser.body_limit(server_.options.body_bytes_max);
        stream_.expires_after(wait_of(server_.options.head_wait_max));
        const auto [error, bytes] =
            co_await http::async_read_header(stream_, buffer_, parser, as_result);
        if (server_.stopped) co_return false;
        if (error) {
            co_await answer_unreadable(error);
            co_return false;
        }
        server_.connections.note_request(stream_);
        const std::string_view accepted = parser.get()[http::field::accept_encoding];
        AnswerForm form{.version = parser.get().version(),
                        .has_body = !is_head(parser.get()),
                        .takes_gzip = accepts_gzip(accepted),
                        .takes_brotli = asks_for_brotli(accepted)};
        to_origin_form(parser.get());
        const bool may_be_guess = server_.service->may_be_guess(head_of(parser.get()));
        if (may_be_guess && !knows_password_) {
            const bool is_open = co_await wait_for_check();
            if (!is_open) co_return false;
        }
        const bool is_authorized = server_.service->is_authorized(head_of(parser.get()));
        knows_password_ = may_be_guess && is_authorized;
        if (may_be_guess && !is_authorized) note_wrong_password();
        std::optional<HttpResponse> refusal = refuse(parser);
        if (refusal) {
            co_await send(*std::move(refusal), form);
            co_return false;
        }
        if (is_authorized) server_.connections.set_authorized(stream_);
        const bool read = co_await read_body(parser);
        if (!read || server_.stopped) co_return false;
        if (server_.service->is_upgrade(parser.get())) {
            co_await upgrade(parser.release());
            co_return false;
        }
        form.keep_alive = parser.keep_alive();
        const bool sent = co_await answer(parser, form);
        co_return sent&& form.keep_alive;
    }

    /// Returns false if the answer could not be sent.
    asio::awaitable<bool> answer(const Parser& parser, AnswerForm& form) {
        const RequestHead head = head_of(parser.get(), client_);
        auto watch = watch_for_hang_up(head, form);
        HttpResponse response = co_await server_.service->answer(head, parser.get().body());
        watch->is_answered = true;
        if (watch->has_begun) {
            beast::error_code ignored;
            stream_.socket().cancel(ignored);
            co_await asio::post(server_.loop, asio::use_awaitable);
        }
        watch.reset();
        if (server_.stopped) co_return false;
        hold(parser.get().body().size() + response.body.size());
        const bool sent = co_await send(std::move(response), form);
        hold(0);
        co_return sent;
    }

    struct HangUpWatch {
        char byte = 0;
        bool has_begun = false;
        bool is_answered = false;
    };
    /// Tells the service of a hang-up while the result exists. That is the buffer, so the socket
    /// must be cancelled first. An answer that does not wait costs no system call.
    std::shared_ptr<HangUpWatch> watch_for_hang_up(const RequestHead& head, AnswerForm& form) {
        auto watch = std::make_shared<HangUpWatch>();
        const auto notice = [this, &head, &form, weak = std::weak_ptr{watch}](
                                const beast::error_code& ended, std::size_t /*bytes*/) {
            const auto alive = weak.lock();
            if (!alive || server_.stopped) return;
            if (alive->is_answered) {  // no later read would see this end of the stream again
                if (ended && ended != asio::error::operation_aborted) form.keep_alive = false;
            } else if (ended || !server_.service->allows_pipelining()) {
                form.keep_alive = false;
                server_.service->hung_up(head);
            }
        };
        asio::post(server_.loop, [this, notice, weak = std::weak_ptr{watch}] {
            const auto alive = weak.lock();
            if (!alive || server_.stopped) return;
            alive->has_begun = true;
            const auto buffer = asio::buffer(&alive->byte, 1);
            stream_.socket().async_receive(buffer, Tcp::socket::message_peek, notice);
        });
        return watch;
    }

    /// Notes the memory of this connection's bodies, and keeps that of all within its limit.
    void hold(std::size_t bytes) {
        const HttpServerOptions& limits = server_.options;
        Connections& all = server_.connections;
        all.set_held_bytes(stream_, bytes);
        while (all.held_bytes() > limits.held_bytes_max) {
            if (!all.evict_unauthorized(limits.held_bytes_max / limits.connections_max)) return;
        }
    }

    [[nodiscard]] Host client() const {
        beast::error_code ignored;
        return address_of(stream_.socket().remote_endpoint(ignored)).host;
    }

    /// Waits until this client's password may be checked. Returns false if the connection has
    /// ended.
    asio::awaitable<bool> wait_for_check() {
        const Host host = client();
        asio::steady_timer timer{server_.loop};
        GuessLimit& limit = server_.guesses;
        const std::uint64_t ticket = limit.join_line(host);
        const auto is_open = [this] { return !server_.stopped && stream_.socket().is_open(); };
        while (is_open()) {
            const auto now = GuessLimit::Clock::now();
            if (limit.next_check(host) <= now && limit.is_first(host, ticket)) break;
            timer.expires_at(std::max(limit.next_check(host), now + std::chrono::milliseconds{1}));
            co_await timer.async_wait(as_result);
        }
        limit.leave_line(host, ticket);
        co_return is_open();
    }

    void note_wrong_password() {
        const auto count = server_.guesses.note_wrong(client(), GuessLimit::Clock::now());
        if (count && server_.options.guessed) server_.options.guessed(client(), *count);
    }

    std::optional<HttpResponse> refuse(const Parser& parser) const {
        const http::request_header<>& head = parser.get();
        const std::size_t codings = head.count(http::field::transfer_encoding);
        if (codings > 1 ||
            (codings == 1 && !beast::iequals(head[http::field::transfer_encoding], "chunked")))
            return HttpResponse{.status = 400, .body = "the only Transfer-Encoding is chunked\n"};
        if (repeats_header(head))
            return HttpResponse{.status = 400,
                                .body = "Host, Origin and Authorization may be given only once\n"};
        const bool has_body = parser.chunked() || parser.content_length().value_or(0) > 0;
        if (has_body && head.method() != http::verb::post)
            return HttpResponse{.status = 413, .body = "only a POST request may have a body\n"};
        return server_.service->refuse(head_of(head, client_));
    }

    /// Continues the connection as a WebSocket.
    asio::awaitable<void> upgrade(UpgradeRequest request) {
        is_upgraded_ = true;
        server_.connections.remove(stream_);
        // The WebSocket may outlive the server, so it keeps the server's state alive.
        co_await server_.service->upgrade(std::move(stream_), std::move(request),
                                          {server_.shared_from_this(), &server_.connections});
    }

    /// Reads the rest of the request. Returns false if the connection must end, because the body
    /// does not arrive or is too long.
    asio::awaitable<bool> read_body(Parser& parser) {
        stream_.expires_after(wait_of(server_.options.body_wait_max));
        hold(parser.chunked() ? server_.options.body_bytes_max
                              : parser.content_length().value_or(0));
        if (parser.get().version() >= 11 &&
            beast::iequals(parser.get()[http::field::expect], "100-continue")) {
            const bool sent = co_await send_continue();
            if (!sent) co_return false;
        }
        const auto [error, bytes] = co_await http::async_read(stream_, buffer_, parser, as_result);
        if (error) co_await answer_unreadable(error);
        co_return !error;
    }

    asio::awaitable<bool> send_continue() {
        const http::response<http::empty_body> message{http::status::continue_, 11};
        const auto [error, bytes] = co_await http::async_write(stream_, message, as_result);
        co_return !error;
    }

    asio::awaitable<void> answer_unreadable(beast::error_code error) {
        std::optional<HttpResponse> response = response_to(error);
        if (response) co_await send(*std::move(response), AnswerForm{});
    }

    /// Returns false if the answer could not be sent.
    asio::awaitable<bool> send(HttpResponse response, AnswerForm form) {
        const auto afterwards = std::move(response.afterwards);
        const Message message = message_of(std::move(response), form);
        stream_.expires_after(wait_of(server_.options.answer_wait_max));
        const bool sent = co_await write(message, form.has_body);
        if (afterwards && !server_.stopped) afterwards();
        co_return sent;
    }

    asio::awaitable<bool> write(const Message& message, bool has_body) {
        http::response_serializer<http::string_body> serializer{message};
        if (has_body) {
            const auto [error, bytes] = co_await http::async_write(stream_, serializer, as_result);
            co_return !error;
        }
        const auto [error, bytes] =
            co_await http::async_write_header(stream_, serializer, as_result);
        co_return !error;
    }

    State& server_;
    beast::tcp_stream stream_;
    Host client_;
    bool is_upgraded_ = false;
    bool knows_password_ = false;  ///< its last request had a right one
    beast::flat_buffer buffer_{server_.options.head_bytes_max + read_ahead_bytes};
};

Result<void> HttpServer::State::listen(const NetworkAddress& address) {
    auto acceptor = listen_in_clear(loop, address, options.allow_remote);
    if (!acceptor) return unexpected{acceptor.error()};
    acceptors.push_back(*std::move(acceptor));
    return {};
}

void HttpServer::State::run() {
    for (const auto& acceptor : acceptors) {
        asio::co_spawn(
            loop,
            [self = shared_from_this(), &acceptor = *acceptor] { return self->accept(acceptor); },
            asio::detached);
    }
}

void HttpServer::State::stop() {
    stopped = true;
    service->close();
    beast::error_code ignored;
    for (const auto& acceptor : acceptors) acceptor->close(ignored);
    connections.close_all();
}

asio::awaitable<void> HttpServer::State::accept(Tcp::acceptor& acceptor) {
    while (!stopped) {
        auto [error, socket] = co_await acceptor.async_accept(as_result);
        if (stopped) co_return;
        if (error) {  // too many open files: wait until some are closed
            asio::steady_timer timer{loop, std::chrono::milliseconds{100}};
            co_await timer.async_wait(as_result);
            continue;
        }
        if (connections.size() >= options.connections_max && !connections.evict_unauthorized()) {
            reject(std::move(socket));
            continue;
        }
        asio::co_spawn(
            loop,
            [self = shared_from_this(), accepted = std::move(socket)]() mutable {
                return self->serve(std::move(accepted));
            },
            asio::detached);
    }
}

/// Answers with status 503, as far as the system accepts it without waiting, and closes the
/// connection.
void HttpServer::State::reject(Tcp::socket socket) {
    constexpr std::string_view text =
        "HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
    beast::error_code ignored;
    socket.non_blocking(true, ignored);
    socket.write_some(asio::buffer(text), ignored);
    socket.shutdown(Tcp::socket::shutdown_send, ignored);
}

asio::awaitable<void> HttpServer::State::serve(Tcp::socket socket) {
    beast::error_code ignored;
    socket.set_option(Tcp::no_delay(true), ignored);
    Session session{*this, std::move(socket)};
    co_await session.run();
}

Result<std::unique_ptr<HttpServer>> HttpServer::start(asio::io_context& loop,
                                                      std::unique_ptr<HttpService> service,
                                                      const HttpServerOptions& options) {
    auto state = std::make_shared<State>(loop, std::move(service), options);
    for (const NetworkAddress& address : options.addresses) {
        if (auto listens = state->listen(address); !listens) return unexpected{listens.error()};
    }
    state->run();
    return std::unique_ptr<HttpServer>{new HttpServer{std::move(state)}};
}

HttpServer::HttpServer(std::shared_ptr<State> state) : state_(std::move(state)) {}

HttpServer::~HttpServer() { state_->stop(); }

std::vector<NetworkAddress> HttpServer::addresses() const {
    std::vector<NetworkAddress> list = state_->options.addresses;
    for (std::size_t i = 0; i < list.size(); ++i)
        list[i].port = state_->acceptors[i]->local_endpoint().port();
    return list;
}

std::size_t HttpServer::connections() const { return state_->connections.size(); }

}  // namespace bezant::system
