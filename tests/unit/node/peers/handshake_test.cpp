// SPDX-License-Identifier: Apache-2.0
// Handshakes between two sides on loopback sockets, in one event loop.
#include "node/peers/handshake.hpp"

#include <gtest/gtest.h>
#include <netinet/tcp.h>
#include <openssl/ssl.h>
#include <sys/socket.h>

#include <boost/asio/as_tuple.hpp>
#include <boost/asio/ip/address_v4.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>

#include "tests/unit/node/keys.hpp"
#include "tests/unit/node/loop.hpp"

namespace bezant::node {
namespace {

using boost::asio::ip::address_v4;
using boost::asio::ip::tcp;
using test::key_of;
using test::seed_of;

constexpr Duration limit = seconds(50);

class HandshakeTest : public testing::Test {
protected:
    /// Performs the handshake on the side that accepts.
    void serve(TlsContext& context, Duration time = limit) {
        spawn(loop_.get_executor(), [this, &context, time]() -> Task<> {
            tcp::socket socket = co_await acceptor_.async_accept(boost::asio::use_awaitable);
            served_.emplace(co_await shake_hands(context, std::move(socket), false, time));
        });
    }
    void dial_with(TlsContext& context) {
        spawn(loop_.get_executor(), [this, &context]() -> Task<> {
            dialled_.emplace(co_await dial(context, acceptor_.local_endpoint(), limit, limit));
        });
    }
    bool both_end() {
        return test::run_until(loop_, [&] { return served_ && dialled_; });
    }
    bool served_ends() {
        return test::run_until(loop_, [&] { return served_.has_value(); });
    }

    boost::asio::io_context loop_;
    tcp::acceptor acceptor_{loop_, tcp::endpoint{address_v4::loopback(), 0}};
    std::optional<Handshake> served_;
    std::optional<Handshake> dialled_;
};

TEST_F(HandshakeTest, ShowsEachSideTheKeyOfTheOther) {
    TlsContext alice{seed_of("alice"), std::nullopt};
    TlsContext bob{seed_of("bob"), std::nullopt};
    serve(alice);
    dial_with(bob);
    ASSERT_TRUE(both_end());
    ASSERT_TRUE(*served_) << served_->error().what;
    ASSERT_TRUE(*dialled_) << dialled_->error().what;
    EXPECT_EQ((*served_)->identity, key_of("bob"));
    EXPECT_EQ((*dialled_)->identity, key_of("alice"));
    EXPECT_STREQ(SSL_get_version((*served_)->stream.native_handle()), "TLSv1.3");
}

#ifdef TCP_NOTSENT_LOWAT
// Blocks cannot overtake what is in the system's buffer.
TEST_F(HandshakeTest, LimitsUnsentBytesInTheSystemsBuffer) {
    TlsContext alice{seed_of("alice"), std::nullopt};
    TlsContext bob{seed_of("bob"), std::nullopt};
    serve(alice);
    dial_with(bob);
    ASSERT_TRUE(both_end());
    for (auto* side : {&served_, &dialled_}) {
        int bytes = 0;
        socklen_t size = sizeof(bytes);
        const int socket = (**side)->stream.next_layer().native_handle();
        ASSERT_EQ(::getsockopt(socket, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &bytes, &size), 0);
        EXPECT_GT(bytes, 0);
        EXPECT_LE(bytes, 200'000);
    }
}
#endif

TEST_F(HandshakeTest, FailsIfTheInboundPeerIsNotAllowed) {
    TlsContext alice{seed_of("alice"), std::vector{key_of("carol")}};
    TlsContext bob{seed_of("bob"), std::nullopt};
    serve(alice);
    dial_with(bob);
    ASSERT_TRUE(served_ends());
    EXPECT_FALSE(*served_);
}

TEST_F(HandshakeTest, FailsIfTheDialledPeerIsNotAllowed) {
    TlsContext alice{seed_of("alice"), std::nullopt};
    TlsContext bob{seed_of("bob"), std::vector{key_of("carol")}};
    serve(alice);
    dial_with(bob);
    ASSERT_TRUE(both_end());
    EXPECT_FALSE(*dialled_);
    EXPECT_FALSE(*served_);
}

TEST_F(HandshakeTest, SucceedsWithAnAllowedPeer) {
    TlsContext alice{seed_of("alice"), std::vector{key_of("carol"), key_of("bob")}};
    TlsContext bob{seed_of("bob"), std::vector{key_of("alice")}};
    serve(alice);
    dial_with(bob);
    ASSERT_TRUE(both_end());
    EXPECT_TRUE(*served_);
    EXPECT_TRUE(*dialled_);
}

TEST_F(HandshakeTest, FailsWithTheNodeItself) {
    TlsContext alice{seed_of("alice"), std::nullopt};
    serve(alice);
    dial_with(alice);
    ASSERT_TRUE(both_end());
    EXPECT_FALSE(*served_);
    ASSERT_FALSE(*dialled_);
    EXPECT_EQ(dialled_->error().what, "it is this node");
}

/// A client with its own TLS context.
class StrangerTest : public HandshakeTest {
protected:
    StrangerTest() {
        SSL_CTX_set_verify(context_.native_handle(), SSL_VERIFY_NONE, nullptr);
        serve(alice_);
    }

    void shake() {
        spawn(loop_.get_executor(), [this]() -> Task<> {
            TlsStream stream{tcp::socket{loop_}, context_};
            boost::system::error_code ignored;
            stream.next_layer().connect(acceptor_.local_endpoint(), ignored);
            using boost::asio::as_tuple;
            using boost::asio::use_awaitable;
            co_await stream.async_handshake(TlsStream::client, as_tuple(use_awaitable));
            // With TLS 1.3, the client learns of a refusal only at its first read.
            Byte byte{};
            co_await stream.async_read_some(boost::asio::buffer(&byte, 1), as_tuple(use_awaitable));
        });
    }

    TlsContext alice_{seed_of("alice"), std::nullopt};
    boost::asio::ssl::context context_{boost::asio::ssl::context::tls_client};
};

TEST_F(StrangerTest, WithoutAKeyIsRefused) {
    shake();
    ASSERT_TRUE(served_ends());
    EXPECT_FALSE(*served_);
}

TEST_F(StrangerTest, WithAnOlderVersionIsRefused) {
    SSL_CTX_set_max_proto_version(context_.native_handle(), TLS1_2_VERSION);
    shake();
    ASSERT_TRUE(served_ends());
    EXPECT_FALSE(*served_);
}

/// A client with a valid key that does not offer the protocol's name.
TEST_F(StrangerTest, WithAKeyButAnotherProtocolIsRefused) {
    EVP_PKEY* const key = EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr,
                                                       seed_of("mallory").view().data(), 32);
    X509* const certificate = X509_new();
    X509_set_pubkey(certificate, key);
    ASN1_TIME_set_string_X509(X509_getm_notBefore(certificate), "20000101000000Z");
    ASN1_TIME_set_string_X509(X509_getm_notAfter(certificate), "20491231235959Z");
    ASSERT_GT(X509_sign(certificate, key, nullptr), 0);
    ASSERT_EQ(SSL_CTX_use_certificate(context_.native_handle(), certificate), 1);
    ASSERT_EQ(SSL_CTX_use_PrivateKey(context_.native_handle(), key), 1);
    X509_free(certificate);
    EVP_PKEY_free(key);
    shake();
    ASSERT_TRUE(served_ends());
    ASSERT_FALSE(*served_);
    EXPECT_EQ(served_->error().what, "it does not speak Bezant's protocol");
}

TEST_F(HandshakeTest, TimesOutWithASilentPeer) {
    TlsContext alice{seed_of("alice"), std::nullopt};
    serve(alice, milliseconds(20));
    tcp::socket mute{loop_};
    mute.connect(acceptor_.local_endpoint());
    ASSERT_TRUE(served_ends());
    EXPECT_FALSE(*served_);
}

TEST_F(HandshakeTest, FailsOnInvalidData) {
    TlsContext alice{seed_of("alice"), std::nullopt};
    serve(alice);
    tcp::socket dialler{loop_};
    dialler.connect(acceptor_.local_endpoint());
    boost::asio::write(dialler, boost::asio::buffer(std::string{"GET / HTTP/1.1\r\n\r\n"}));
    ASSERT_TRUE(served_ends());
    EXPECT_FALSE(*served_);
}

TEST_F(HandshakeTest, SendsWithoutDelay) {
    TlsContext alice{seed_of("alice"), std::nullopt};
    TlsContext bob{seed_of("bob"), std::nullopt};
    serve(alice);
    dial_with(bob);
    ASSERT_TRUE(both_end());
    for (auto* side : {&served_, &dialled_}) {
        tcp::no_delay no_delay;
        (**side)->stream.next_layer().get_option(no_delay);
        EXPECT_TRUE(no_delay.value());
    }
}

TEST_F(HandshakeTest, NamesARefusedKeyAndTheOptionThatLacksIt) {
    std::vector<PublicKey> refused;
    TlsContext alice{seed_of("alice"), std::nullopt};
    TlsContext bob{seed_of("bob"), std::vector{key_of("carol")},
                   [&](const PublicKey& key) { refused.push_back(key); }};
    serve(alice);
    dial_with(bob);
    ASSERT_TRUE(both_end());
    EXPECT_EQ(refused, std::vector{key_of("alice")});
    ASSERT_FALSE(*dialled_);
    EXPECT_TRUE(dialled_->error().what.contains("--allow-peer")) << dialled_->error().what;
}

// The system does not answer while the queue of a listening socket is full.
TEST_F(HandshakeTest, SaysThatAnAddressDoesNotAnswer) {
    acceptor_.listen(0);
    tcp::socket queued{loop_};
    queued.connect(acceptor_.local_endpoint());
    acceptor_.wait(tcp::acceptor::wait_read);
    TlsContext bob{seed_of("bob"), std::nullopt};
    spawn(loop_.get_executor(), [&]() -> Task<> {
        dialled_.emplace(co_await dial(bob, acceptor_.local_endpoint(), milliseconds(10), limit));
    });
    ASSERT_TRUE(test::run_until(loop_, [&] { return dialled_.has_value(); }));
    ASSERT_FALSE(*dialled_);
    EXPECT_TRUE(dialled_->error().what.starts_with("it does not answer")) << dialled_->error().what;
}

}  // namespace
}  // namespace bezant::node
