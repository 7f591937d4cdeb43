// SPDX-License-Identifier: Apache-2.0
// What a WebAssembly module offers to the script that holds it (page/src/worker/simulator.ts). One
// instance holds one run, phone or wallet. cmake/BezantModule.cmake lists these functions for the
// linker.
#include <clocale>
#include <cstdlib>
#include <new>
#include <string>
#include <utility>

#include "wasm/module.hpp"
#include "web/api/reply.hpp"

extern "C" {
/// Returns room for a request: its target, and then its body.
char* request_buffer(std::size_t bytes);
/// Answers that request, and returns the status. The reply is valid until the next request.
unsigned answer(std::size_t target_bytes);
const void* reply_data();
std::size_t reply_bytes();
/// The content type, which ends with a zero.
const char* reply_type();
/// Simulates a few events. Returns 0 if there is nothing more to simulate.
int advance();
}

namespace bezant::web {

namespace {

struct Instance {
    Instance() {
        std::set_new_handler([] { std::_Exit(host_out_of_memory); });
        // In any other locale, the iconv of wasi-libc garbles letters beyond ASCII.
        (void)std::setlocale(LC_CTYPE, "C.UTF-8");
    }

    [[nodiscard]] ByteView content() const {
        return reply.file.empty() ? as_bytes(reply.body) : ByteView{reply.file};
    }

    std::string request;
    Reply reply;
};

Instance& instance() {
    static Instance only;
    return only;
}

}  // namespace

}  // namespace bezant::web

using bezant::web::instance;

// A request or a reply may have a wallet's whole history, so each is freed as early as possible.
char* request_buffer(std::size_t bytes) {
    instance().reply = {};
    instance().request.resize(bytes);
    return instance().request.data();
}

unsigned answer(std::size_t target_bytes) {
    const std::string owned = std::exchange(instance().request, {});
    const std::string_view request = owned;
    instance().reply =
        bezant::web::module_reply(request.substr(0, target_bytes), request.substr(target_bytes));
    return instance().reply.status;
}

const void* reply_data() { return instance().content().data(); }
std::size_t reply_bytes() { return instance().content().size(); }
const char* reply_type() { return content_type_of(instance().reply.form); }
int advance() { return bezant::web::advance_module() ? 1 : 0; }
