// SPDX-License-Identifier: Apache-2.0
#include "web/api/reply.hpp"

#include "web/api/failure_json.hpp"

namespace bezant::web {

const char* content_type_of(Reply::Form form) {
    switch (form) {
        case Reply::Form::json:
            return "application/json";
        case Reply::Form::svg:
            return "image/svg+xml";
        case Reply::Form::csv:
            return "text/csv; charset=utf-8";
        case Reply::Form::report:
            return "text/html; charset=utf-8";
        case Reply::Form::scenario:
            return "text/plain; charset=utf-8";
        case Reply::Form::ledger:
            break;
    }
    return "application/octet-stream";
}

Reply failure_reply(unsigned status, const Error& problem) {
    return {.status = status, .body = page_text(failure_of(problem))};
}

}  // namespace bezant::web
