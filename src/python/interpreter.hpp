// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <pybind11/pybind11.h>
#include <pybind11/stl.h>

#include <exception>
#include <memory>
#include <string_view>
#include <type_traits>
#include <utility>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

// What all bindings need of the interpreter: its lock, and its exceptions.

namespace bezant::python {

namespace py = pybind11;

/// Carries an error to the interpreter, where it becomes an exception of bezant.errors.
class Raised final : public std::exception {
public:
    explicit Raised(Error error) : error_(std::move(error)) {}

    [[nodiscard]] const Error& error() const { return error_; }
    [[nodiscard]] const char* what() const noexcept override { return error_.what.c_str(); }

private:
    Error error_;
};

/// Lets Raised, and a CHECK that fails, arrive as exceptions of Python.
void translate_errors();

/// Returns the value of a result, or raises its error.
template <class Value>
Value or_raise(Result<Value> result) {
    if (!result) throw Raised{std::move(result).error()};
    if constexpr (!std::is_void_v<Value>) return *std::move(result);
}

/// Lets other threads of Python run for as long as it exists.
class Unlocked {
public:
    Unlocked() : thread_(PyEval_SaveThread()) {}
    Unlocked(const Unlocked&) = delete;
    Unlocked& operator=(const Unlocked&) = delete;
    ~Unlocked();

private:
    PyThreadState* thread_;
};

/// Holds the lock for as long as it exists.
class Locked {
public:
    Locked();
    Locked(const Locked&) = delete;
    Locked& operator=(const Locked&) = delete;
    ~Locked() { PyGILState_Release(before_); }

private:
    PyGILState_STATE before_{};
};

py::object call_with(const py::object& function, const py::tuple& arguments);

/// Calls a function of Python. It never returns if the interpreter ends meanwhile.
template <class... Arguments>
py::object call(const py::object& function, const Arguments&... arguments) {
    return call_with(function, py::make_tuple(arguments...));
}

/// An object of Python that code without the lock may copy and destroy.
using Shared = std::shared_ptr<const py::object>;
[[nodiscard]] Shared share(py::object object);

/// Returns a text for Python. Bytes that are not UTF-8 are replaced.
[[nodiscard]] py::str text_of(std::string_view text);
[[nodiscard]] py::bytes bytes_of(ByteView bytes);

// Each adds its part to the module bezant._core, which python/bezant/_core.pyi describes.
void bind_setup(py::module_& module);
void bind_control(py::module_& module);
void bind_simulation(py::module_& module);
void bind_sweep(py::module_& module);
void bind_page(py::module_& module);
void bind_theory(py::module_& module);

}  // namespace bezant::python
