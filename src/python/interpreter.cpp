// SPDX-License-Identifier: Apache-2.0
#include "python/interpreter.hpp"

#include <fmt/format.h>

#include <chrono>
#include <thread>

#include "core/base/check.hpp"

namespace bezant {

// This takes the place of the function that aborts: a bug of ours ends one run, not a notebook.
void check_failed(const char* condition, const char* expectation, const char* file, int line) {
    throw python::Raised{check_error(fmt::format("internal error at {}:{}: {}; expected: {}", file,
                                                 line, condition, expectation),
                                     "please report it")};
}

namespace python {

namespace {

const char* exception_of(ErrorKind kind) {
    if (kind == ErrorKind::check) return "InternalError";
    return kind == ErrorKind::environment ? "ResourceError" : "InputError";
}

/// An interpreter that is ending unwinds each thread that asks for its lock, as any code of Python
/// may do. Our destructors would then run without the lock, so the thread sleeps instead.
template <class Action>
[[gnu::noinline]] void do_or_sleep(const Action& action) {
    struct Sleeper {
        bool is_unwound = true;
        ~Sleeper() {
            while (is_unwound) std::this_thread::sleep_for(std::chrono::hours{1});
        }
    } sleeper;
    action();
    sleeper.is_unwound = false;
}

}  // namespace

void translate_errors() {
    // NOLINTNEXTLINE(performance-unnecessary-value-param): pybind11 prescribes the signature
    py::register_local_exception_translator([](std::exception_ptr thrown) {
        try {
            if (thrown) std::rethrow_exception(thrown);
        } catch (const Raised& raised) {
            const Error& error = raised.error();
            const py::object type =
                py::module_::import("bezant.errors").attr(exception_of(error.kind));
            PyErr_SetObject(type.ptr(), text_of(to_text(error)).ptr());
        }
    });
}

Unlocked::~Unlocked() {
    do_or_sleep([&] { PyEval_RestoreThread(thread_); });
}

Locked::Locked() {
    do_or_sleep([&] { before_ = PyGILState_Ensure(); });
}

py::object call_with(const py::object& function, const py::tuple& arguments) {
    PyObject* answer = nullptr;
    do_or_sleep([&] { answer = PyObject_CallObject(function.ptr(), arguments.ptr()); });
    if (answer == nullptr) throw py::error_already_set{};
    return py::reinterpret_steal<py::object>(answer);
}

Shared share(py::object object) {
    return {new py::object{std::move(object)}, [](const py::object* last) {
                const Locked lock;
                delete last;
            }};
}

py::str text_of(std::string_view text) {
    return py::bytes{text}.attr("decode")("utf-8", "replace");
}

py::bytes bytes_of(ByteView bytes) {
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

}  // namespace python

}  // namespace bezant
