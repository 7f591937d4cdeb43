// SPDX-License-Identifier: Apache-2.0
#include "core/version/version.hpp"
#include "python/interpreter.hpp"

// NOLINTNEXTLINE: the code is pybind11's
PYBIND11_MODULE(_core, module) {
    namespace python = bezant::python;
    module.doc() = "Bezant's simulator. Programs use the package bezant, not this module.";
    module.attr("version") = bezant::program_version();
    python::translate_errors();
    python::bind_setup(module);
    python::bind_control(module);
    python::bind_simulation(module);
    python::bind_sweep(module);
    python::bind_page(module);
    python::bind_theory(module);
}
