// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/beast/http/message.hpp>

#include "system/http/http_service.hpp"

namespace bezant::system {

/// Whether the request's method is HEAD.
[[nodiscard]] bool is_head(const boost::beast::http::request_header<>& head);

/// Returns what a service sees of a request. Its texts point into `head`.
[[nodiscard]] RequestHead head_of(const boost::beast::http::request_header<>& head,
                                  const Host& client = {});

}  // namespace bezant::system
