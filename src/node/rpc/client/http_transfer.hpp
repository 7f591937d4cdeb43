// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <curl/curl.h>

#include <array>
#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "node/rpc/client/http_client.hpp"

namespace bezant::rpc {

/// A handle of libcurl that posts to one URL, one request at a time. It speaks only HTTP/1.1, with
/// or without TLS, follows no redirection, and uses no proxy. A certificate must be for the URL's
/// host, and signed by an authority that the system trusts, or one of SSL_CERT_FILE or
/// SSL_CERT_DIR.
class HttpTransfer {
public:
    struct Options {
        std::string url;
        std::vector<std::string> headers;  ///< each as "Name: value"
        std::size_t reply_bytes_max = 0;
        /// If a kept connection breaks before the reply, libcurl sends the request once more. The
        /// server may have handled the first one, so that happens only if this allows it.
        bool may_repeat = false;
    };

    explicit HttpTransfer(const Options& options);
    HttpTransfer(const HttpTransfer&) = delete;
    HttpTransfer& operator=(const HttpTransfer&) = delete;

    /// Prepares a request. The caller then lets libcurl perform `handle()`.
    void begin(std::string_view body);
    [[nodiscard]] CURL* handle() const { return handle_.get(); }
    /// Returns the reply to a request that has ended with this code, or a few words on what failed,
    /// such as "its name is not known".
    [[nodiscard]] Result<CallReply, std::string> end(CURLcode code);

    /// When the last bytes came, or else the request began.
    [[nodiscard]] std::chrono::steady_clock::time_point heard() const { return heard_; }

private:
    [[nodiscard]] std::string failure_of(CURLcode code) const;

    std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers_{nullptr,
                                                                         curl_slist_free_all};
    std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle_{curl_easy_init(),
                                                                curl_easy_cleanup};
    std::size_t reply_bytes_max_;
    bool may_repeat_;
    std::string request_;
    std::string reply_;
    std::size_t header_bytes_ = 0;
    bool is_sent_ = false;
    std::array<char, CURL_ERROR_SIZE> details_{};
    std::chrono::steady_clock::time_point heard_;
};

}  // namespace bezant::rpc
