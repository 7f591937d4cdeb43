// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/client/http_connection.hpp"

#include <fmt/format.h>

#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <cctype>

#include "node/peers/name_lookup.hpp"
#include "node/rpc/rpc_error.hpp"
#include "system/http/as_result.hpp"
#include "system/http/endpoint.hpp"

namespace bezant::rpc {

namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using Failure = boost::system::error_code;
using Parser = http::response_parser<http::string_body>;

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

std::string post_request(std::string_view authority, std::string_view path,
                         std::string_view headers, std::string_view body) {
    return fmt::format("POST {} HTTP/1.1\r\nHost: {}\r\n{}Content-Length: {}\r\n\r\n{}", path,
                       authority, headers, body.size(), body);
}

HttpConnection::Step<void> HttpConnection::connect() {
    if (!options_.host) co_return unexpected{std::string{"its host or port is not valid"}};
    const auto addresses = co_await node::look_up(*options_.host);
    if (!addresses) co_return unexpected{std::string{"its name is not known"}};
    Failure failure = asio::error::operation_aborted;
    for (std::size_t i = 0; i < addresses->size() && failure && !is_cancelled_; ++i) {
        socket_.close(failure);
        std::tie(failure) =
            co_await socket_.async_connect(system::endpoint_of((*addresses)[i]), system::as_result);
    }
    if (failure) co_return because_of(failure);
    socket_.set_option(asio::ip::tcp::no_delay{true}, failure);
    if (options_.tls == nullptr) co_return Result<void, std::string>{};
    tls_.emplace(socket_, *options_.tls);
    co_return co_await shake_hands();
}

/// Tells OpenSSL for which host the certificate must be.
bool HttpConnection::expect_host() {
    SSL* const ssl = tls_->native_handle();
    std::string host = options_.host->host();
    if (options_.host->address()) {
        std::erase_if(host, [](char each) { return each == '[' || each == ']'; });
        return X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(ssl), host.c_str()) == 1;
    }
    return SSL_set1_host(ssl, host.c_str()) == 1 &&
           SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data()) == 1;
}

HttpConnection::Step<void> HttpConnection::shake_hands() {
    if (!expect_host()) co_return unexpected{std::string{"TLS cannot check such a host"}};
    const auto [failure] =
        co_await tls_->async_handshake(asio::ssl::stream_base::client, system::as_result);
    if (!failure) co_return Result<void, std::string>{};
    const long verdict = SSL_get_verify_result(tls_->native_handle());
    if (verdict == X509_V_OK) co_return unexpected{"TLS fails: " + because_of(failure).error()};
    co_return unexpected{
        fmt::format("its certificate is refused: {}", X509_verify_cert_error_string(verdict))};
}

HttpConnection::Transfer HttpConnection::send(std::string_view bytes) {
    if (tls_) return asio::async_write(*tls_, asio::buffer(bytes), system::as_result);
    return asio::async_write(socket_, asio::buffer(bytes), system::as_result);
}

HttpConnection::Transfer HttpConnection::receive(asio::mutable_buffer space) {
    if (tls_) return tls_->async_read_some(space, system::as_result);
    return socket_.async_read_some(space, system::as_result);
}

HttpConnection::Step<CallReply> HttpConnection::ask(std::string_view request) {
    constexpr std::size_t piece_bytes = 65'536;
    is_kept_ = false;
    Parser parser;
    parser.body_limit(options_.reply_bytes_max);
    boost::beast::flat_buffer unread;
    Failure failure = std::get<0>(co_await send(request));
    while (!failure && !parser.is_done()) {
        const auto [lost, size] = co_await receive(unread.prepare(piece_bytes));
        unread.commit(size);
        if (size > 0) heard_ = std::chrono::steady_clock::now();
        failure = lost ? lost : feed(parser, unread);
        if (unread.size() > options_.reply_bytes_max) failure = http::error::body_limit;
        if (lost == asio::error::eof && parser.is_header_done()) parser.put_eof(failure);
        if (options_.needs_status_200 && parser.is_header_done() &&
            parser.get().result() != http::status::ok)
            co_return unexpected{fmt::format("HTTP status {}", parser.get().result_int())};
    }
    if (failure) co_return because_of(failure);
    is_kept_ = parser.keep_alive() && unread.size() == 0;
    co_return CallReply{.status = parser.get().result_int(),
                        .body = std::move(parser.get().body()),
                        .warning = std::string{parser.get()[warning_header]}};
}

void HttpConnection::cancel() {
    is_cancelled_ = true;
    Failure ignored;
    socket_.close(ignored);
}

}  // namespace bezant::rpc
