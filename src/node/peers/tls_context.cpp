// SPDX-License-Identifier: Apache-2.0
#include "node/peers/tls_context.hpp"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <algorithm>
#include <boost/asio/ssl/error.hpp>
#include <memory>

#include "core/base/check.hpp"
#include "node/peers/refusals.hpp"

namespace bezant::node {

namespace {

/// The protocol's name for ALPN, after its length (RFC 7301).
constexpr std::array<Byte, 9> protocol{8, 'b', 'e', 'z', 'a', 'n', 't', '/', '1'};
constexpr ByteView protocol_name = ByteView{protocol}.subspan(1);

/// Maximum size of a peer's certificate. Ours has about 200 bytes.
constexpr long certificate_bytes_max = 4'096;
constexpr int certificate_version_3 = 2;
/// The years that OpenSSL writes in its first date format. Nothing checks them.
constexpr const char* not_before = "20000101000000Z";
constexpr const char* not_after = "20491231235959Z";

template <class Object, void (*release)(Object*)>
struct Release {
    void operator()(Object* object) const { release(object); }
};
template <class Object, void (*release)(Object*)>
using Owned = std::unique_ptr<Object, Release<Object, release>>;

using Key = Owned<EVP_PKEY, EVP_PKEY_free>;
using Certificate = Owned<X509, X509_free>;

Key private_key(const SecretSeed& seed) {
    Key key{EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, seed.view().data(),
                                         seed.view().size())};
    CHECK(key != nullptr, "every seed is an Ed25519 key");
    return key;
}

/// Makes a minimal certificate, which only states the key and is signed by it.
Certificate self_signed(EVP_PKEY* key, std::uint64_t serial) {
    Certificate made{X509_new()};
    bool good = made != nullptr && X509_set_version(made.get(), certificate_version_3) == 1 &&
                ASN1_INTEGER_set_uint64(X509_get_serialNumber(made.get()), serial) == 1;
    good = good && ASN1_TIME_set_string_X509(X509_getm_notBefore(made.get()), not_before) == 1 &&
           ASN1_TIME_set_string_X509(X509_getm_notAfter(made.get()), not_after) == 1;
    good = good && X509_set_pubkey(made.get(), key) == 1 && X509_sign(made.get(), key, nullptr) > 0;
    CHECK(good, "OpenSSL makes certificates");
    return made;
}

/// Returns the Ed25519 key of a certificate, or nothing if it has another kind of key.
std::optional<PublicKey> key_in(X509* certificate) {
    if (certificate == nullptr) return std::nullopt;
    const EVP_PKEY* key = X509_get0_pubkey(certificate);
    if (key == nullptr || EVP_PKEY_get_id(key) != EVP_PKEY_ED25519) return std::nullopt;
    PublicKey result;
    std::size_t length = PublicKey::size();
    const int status = EVP_PKEY_get_raw_public_key(key, result.data(), &length);
    if (status != 1 || length != PublicKey::size()) return std::nullopt;
    return result;
}

/// Replaces the check by certificate authorities: accepts a certificate if its key is allowed. TLS
/// itself makes the peer prove that it owns the key (RFC 8446, section 4.4.3).
int check_certificate(X509_STORE_CTX* offered, void* context) {
    const auto key = key_in(X509_STORE_CTX_get0_cert(offered));
    const bool good = key && static_cast<const TlsContext*>(context)->allows(*key);
    X509_STORE_CTX_set_error(offered, good ? X509_V_OK : X509_V_ERR_APPLICATION_VERIFICATION);
    return good ? 1 : 0;
}

Hash256 random_of_caller(const SSL* session) {
    Hash256 random;
    SSL_get_client_random(session, random.data(), Hash256::size());
    return random;
}

int choose_protocol(SSL* session, const unsigned char** chosen, unsigned char* length,
                    const unsigned char* offered, unsigned int offered_length, void* context) {
    static_cast<TlsContext*>(context)->note_caller(session);
    unsigned char* selected = nullptr;
    const int outcome = SSL_select_next_proto(&selected, length, protocol.data(), protocol.size(),
                                              offered, offered_length);
    *chosen = selected;
    return outcome == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_ALERT_FATAL;
}

}  // namespace

TlsContext::TlsContext(const SecretSeed& key, std::optional<std::vector<PublicKey>> allowed,
                       Refused refused, std::uint64_t serial)
    : identity_(SigningKey::from_seed(key).public_key()),
      allowed_(std::move(allowed)),
      refused_(std::move(refused)),
      serial_(serial),
      context_(boost::asio::ssl::context::tls) {
    set_certificate(key, serial);
    require_newest_version();
    check_certificates();
}

void TlsContext::set_certificate(const SecretSeed& key, std::uint64_t serial) {
    const Key secret = private_key(key);
    const Certificate certificate = self_signed(secret.get(), serial);
    SSL_CTX* context = context_.native_handle();
    const bool good = SSL_CTX_use_certificate(context, certificate.get()) == 1 &&
                      SSL_CTX_use_PrivateKey(context, secret.get()) == 1;
    CHECK(good, "OpenSSL takes a key and its own certificate");
}

void TlsContext::require_newest_version() {
    SSL_CTX* context = context_.native_handle();
    std::string signatures = "ed25519";  // OpenSSL's macros take non-const strings
    std::string groups = "X25519";
    bool good = SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) == 1 &&
                SSL_CTX_set1_sigalgs_list(context, signatures.data()) == 1 &&
                SSL_CTX_set1_groups_list(context, groups.data()) == 1 &&
                SSL_CTX_set_num_tickets(context, 0) == 1;
    good = good && SSL_CTX_set_alpn_protos(context, protocol.data(), protocol.size()) == 0;
    CHECK(good, "OpenSSL speaks TLS 1.3 with Ed25519");
    SSL_CTX_set_alpn_select_cb(context, choose_protocol, this);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_COMPRESSION);
    SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_set_max_cert_list(context, certificate_bytes_max);
}

void TlsContext::check_certificates() {
    SSL_CTX* context = context_.native_handle();
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
    SSL_CTX_set_cert_verify_callback(context, check_certificate, this);
}

TlsStream TlsContext::stream(boost::asio::ip::tcp::socket socket) {
    return {std::move(socket), context_};
}

bool TlsContext::allows(const PublicKey& key) const {
    if (!allowed_ || std::ranges::find(*allowed_, key) != allowed_->end()) return true;
    if (refused_) refused_(key);
    return false;
}

void TlsContext::note_caller(const SSL* session) {
    constexpr std::size_t callers_max = 1'024;
    if (callers_.size() == callers_max) callers_.pop_front();
    callers_.push_back(random_of_caller(session));
}

bool TlsContext::is_own_connection(TlsStream& stream, bool outbound) {
    const bool was_noted = std::erase(callers_, random_of_caller(stream.native_handle())) != 0;
    return serial_ == 1 ? was_noted == outbound : peer_serial(stream) == serial_;
}

std::optional<PublicKey> peer_identity(TlsStream& stream) {
    SSL* session = stream.native_handle();
    const unsigned char* name = nullptr;
    unsigned int length = 0;
    SSL_get0_alpn_selected(session, &name, &length);
    if (!std::ranges::equal(ByteView{name, length}, protocol_name)) return std::nullopt;
    return key_in(SSL_get0_peer_certificate(session));
}

std::uint64_t peer_serial(TlsStream& stream) {
    const X509* const certificate = SSL_get0_peer_certificate(stream.native_handle());
    std::uint64_t serial = 0;
    if (ASN1_INTEGER_get_uint64(&serial, X509_get0_serialNumber(certificate)) == 1) return serial;
    ERR_clear_error();
    return 0;
}

std::optional<CloseReason> refusal_in(const boost::system::error_code& failure) {
    if (failure.category() != boost::asio::error::get_ssl_category()) return std::nullopt;
    const int alert = ERR_GET_REASON(static_cast<unsigned>(failure.value())) - SSL_AD_REASON_OFFSET;
    if (alert == SSL_AD_HANDSHAKE_FAILURE)
        return CloseReason{"it lacks this node's key in --allow-peer",
                           CloseReason::Kind::key_not_allowed};
    for (const ConnectionRefusal* const refusal : refusals::all)
        if (refusal->alert == alert)
            return CloseReason{std::string{refusal->for_caller}, CloseReason::Kind::refused};
    return std::nullopt;
}

void send_alert(boost::asio::ip::tcp::socket& socket, std::uint8_t alert) {
    // Type, legacy version, length, level, description (RFC 8446, sections 5.1 and 6).
    const std::array<Byte, 7> record{21, 3, 3, 0, 2, 2, alert};
    boost::system::error_code ignored;
    socket.non_blocking(true, ignored);
    socket.send(boost::asio::buffer(record), 0, ignored);
}

}  // namespace bezant::node
