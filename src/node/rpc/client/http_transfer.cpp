// SPDX-License-Identifier: Apache-2.0
#include "node/rpc/client/http_transfer.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <cstdlib>
#include <system_error>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/text_encoding.hpp"
#include "node/rpc/rpc_error.hpp"
#include "system/os/machine.hpp"

namespace bezant::rpc {

namespace {

constexpr std::size_t reply_header_bytes_max = 65'536;
/// A node closes an idle connection after a longer time.
constexpr long kept_seconds_max = 10;

/// The libcurl of a release does not know where this system keeps its authorities.
void trust_authorities(CURL* handle) {
    const char* const named = std::getenv("SSL_CERT_FILE");
    const std::string file = named != nullptr ? named : system::file_of_authorities();
    if (!file.empty()) curl_easy_setopt(handle, CURLOPT_CAINFO, file.c_str());
    // With a folder, libcurl would read the file again for each connection.
    if (!file.empty() || std::getenv("SSL_CERT_DIR") != nullptr)
        curl_easy_setopt(handle, CURLOPT_CAPATH, std::getenv("SSL_CERT_DIR"));
    curl_easy_setopt(handle, CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2});
    // Windows would otherwise refuse an authority that publishes no revocations.
    curl_easy_setopt(handle, CURLOPT_SSL_OPTIONS, long{CURLSSLOPT_REVOKE_BEST_EFFORT});
}

}  // namespace

HttpTransfer::HttpTransfer(const Options& options)
    : reply_bytes_max_(options.reply_bytes_max), may_repeat_(options.may_repeat) {
    CHECK(handle_, "libcurl starts");
    const auto set = [this](CURLoption option, auto value) {
        const CURLcode code = curl_easy_setopt(handle(), option, value);
        CHECK(code == CURLE_OK, "libcurl has this option");
    };
    headers_.reset(curl_slist_append(nullptr, "Expect:"));
    for (const std::string& header : options.headers)
        curl_slist_append(headers_.get(), header.c_str());
    set(CURLOPT_URL, options.url.c_str());
    set(CURLOPT_HTTPHEADER, headers_.get());
    set(CURLOPT_PROTOCOLS_STR, "http,https");
    set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
    set(CURLOPT_PROXY, "");
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_QUICK_EXIT, 1L);  // a cancelled request does not wait for its name server
    set(CURLOPT_MAXAGE_CONN, kept_seconds_max);
    set(CURLOPT_ERRORBUFFER, details_.data());
    for (const CURLoption option : {CURLOPT_PREREQDATA, CURLOPT_HEADERDATA, CURLOPT_WRITEDATA})
        set(option, this);
    set(
        CURLOPT_PREREQFUNCTION, +[](void* transfer, char*, char*, int, int) {
            auto& self = *static_cast<HttpTransfer*>(transfer);
            const bool is_repeat = std::exchange(self.is_sent_, true);
            return is_repeat && !self.may_repeat_ ? CURL_PREREQFUNC_ABORT : CURL_PREREQFUNC_OK;
        });
    set(
        CURLOPT_HEADERFUNCTION, +[](char*, std::size_t, std::size_t size, void* transfer) {
            auto& self = *static_cast<HttpTransfer*>(transfer);
            self.heard_ = std::chrono::steady_clock::now();
            self.header_bytes_ += size;
            return self.header_bytes_ > reply_header_bytes_max ? 0 : size;
        });
    set(
        CURLOPT_WRITEFUNCTION, +[](char* bytes, std::size_t, std::size_t size, void* transfer) {
            auto& self = *static_cast<HttpTransfer*>(transfer);
            self.heard_ = std::chrono::steady_clock::now();
            return self.reply_.append(bytes, size).size() > self.reply_bytes_max_ ? 0 : size;
        });
    if (options.url.starts_with("https")) trust_authorities(handle());
}

void HttpTransfer::begin(std::string_view body) {
    request_ = body;
    reply_.clear();
    header_bytes_ = 0;
    is_sent_ = false;
    heard_ = std::chrono::steady_clock::now();
    curl_easy_setopt(handle(), CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(body.size()));
    curl_easy_setopt(handle(), CURLOPT_POSTFIELDS, request_.data());
}

Result<CallReply, std::string> HttpTransfer::end(CURLcode code) {
    if (code != CURLE_OK) return unexpected{failure_of(code)};
    long status = 0;
    curl_easy_getinfo(handle(), CURLINFO_RESPONSE_CODE, &status);
    curl_header* warning = nullptr;
    const bool has_warning = curl_easy_header(handle(), std::string{warning_header}.c_str(), 0,
                                              CURLH_HEADER, -1, &warning) == CURLHE_OK;
    return CallReply{static_cast<unsigned>(status), std::move(reply_),
                     has_warning ? warning->value : ""};
}

std::string HttpTransfer::failure_of(CURLcode code) const {
    long cause = 0;
    curl_easy_getinfo(handle(), CURLINFO_OS_ERRNO, &cause);
    // They may quote what the server has sent.
    std::string details = details_.front() != '\0' && is_one_line(details_.data())
                              ? details_.data()
                              : curl_easy_strerror(code);
    switch (code) {
        case CURLE_URL_MALFORMAT:
            return "its host or port is not valid";
        case CURLE_COULDNT_RESOLVE_HOST:
            return "its name is not known";
        case CURLE_COULDNT_CONNECT:
            if (cause == 0) return "no connection";
            return boost::to_lower_copy(std::system_category().message(static_cast<int>(cause)));
        case CURLE_PEER_FAILED_VERIFICATION:
            return "its certificate is refused: " + details;
        case CURLE_OPERATION_TIMEDOUT:
            return "it takes too long";
        case CURLE_ABORTED_BY_CALLBACK:
        case CURLE_GOT_NOTHING:
        case CURLE_PARTIAL_FILE:
            return "it closed the connection";
        case CURLE_WRITE_ERROR:
            return "its reply is too long";
        case CURLE_UNSUPPORTED_PROTOCOL:
        case CURLE_WEIRD_SERVER_REPLY:
            return "its reply is not HTTP";
        default:
            return details;
    }
}

}  // namespace bezant::rpc
