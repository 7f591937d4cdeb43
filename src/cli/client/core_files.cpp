// SPDX-License-Identifier: Apache-2.0
#include "cli/client/core_files.hpp"

#include <fmt/format.h>
#include <sys/resource.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <cerrno>
#include <cstring>

namespace bezant::cli {

namespace {

/// Forbids core files; false if the system refuses. A limit of zero bytes stops the kernel from
/// writing a core file, but not from piping it to a program that collects them (core(5), "Piping
/// core dumps to a program"). Only a process that is not dumpable is safe from that.
bool forbid() {
    const rlimit none{.rlim_cur = 0, .rlim_max = 0};
    if (::setrlimit(RLIMIT_CORE, &none) != 0) return false;
#ifdef __linux__
    if (::prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) != 0) return false;
#endif
    return true;
}

}  // namespace

Result<void> forbid_core_files() {
    if (forbid()) return {};
    return unexpected{
        environment_error(fmt::format("cannot turn off core files, which would contain secrets: {}",
                                      std::strerror(errno)),
                          "check whether a sandbox blocks setrlimit or prctl")};
}

}  // namespace bezant::cli
