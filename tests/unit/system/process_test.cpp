// SPDX-License-Identifier: Apache-2.0
// The children are written in Python, which all systems have.
#include "system/os/process.hpp"

#include <gtest/gtest.h>

#include <cerrno>

#include "system/os/machine.hpp"

namespace bezant::system {
namespace {

constexpr std::chrono::milliseconds child_interval{20};

Process python_child(const std::string& code, std::vector<std::string> words = {}) {
    words.insert(words.begin(), {python_command(), "-c", "import os, sys, time\n" + code});
    return Process::start({.command = words, .is_kept = true}).value();
}

/// Reads so many bytes, or all until the child ends.
std::string output_of_child(Process& child, std::size_t bytes = SIZE_MAX) {
    std::string output;
    while (output.size() < bytes) {
        child.wait(child_interval);
        const bool has_ended = child.end().has_value();
        const std::string piece = child.read_output();
        if (has_ended && piece.empty()) break;
        output += piece;
    }
    return output;
}

TEST(Process, PassesAnyArguments) {
    const std::vector<std::string> words{"",      "a b",     "\"",        R"(\\")",
                                         "a b\\", R"(a\\b)", "%PATH% $x", "Łódź 张"};
    Process child =
        python_child("for word in sys.argv[1:]: os.write(1, os.fsencode(word) + b'|')", words);
    std::string expected;
    for (const std::string& word : words) expected += word + '|';
    EXPECT_EQ(output_of_child(child), expected);
}

TEST(Process, ExchangesMoreThanThePipesHold) {
    Process child = python_child("while piece := os.read(0, 9999): os.write(1, piece)");
    std::string bytes;
    for (int i = 0; i < 1'000'000; ++i) bytes += static_cast<char>(i % 251);
    child.write(bytes);
    child.write(bytes);
    EXPECT_TRUE(output_of_child(child, 2 * bytes.size()) == bytes + bytes);
    EXPECT_FALSE(child.has_unread_input());
    child.close_input();
    EXPECT_EQ(output_of_child(child), "");
}

TEST(Process, NoticesInputThatIsNotRead) {
    Process child = python_child("time.sleep(600)");
    child.write("event\n");
    EXPECT_TRUE(child.has_unread_input());
    EXPECT_FALSE(child.end());
}

TEST(Process, GivesErrorsAndExitCode) {
    Process child = python_child("os.write(2, sys.stdin.buffer.read()); sys.exit(7)");
    child.write("why");
    child.close_input();
    EXPECT_EQ(output_of_child(child), "");
    EXPECT_EQ(child.read_errors(), "why");
    EXPECT_EQ(explanation_of(child.end().value_or(ProcessEnd{})), "with exit code 7");
}

TEST(Process, EndsItsGrandchildren) {
    std::optional child = python_child(
        "import subprocess; subprocess.run([sys.executable, '-c', sys.argv[1]], stdout=1)",
        {"import os, socket, time\n"
         "server = socket.create_server(('127.0.0.1', 0))\n"
         "os.write(1, b'%5d' % server.getsockname()[1]); time.sleep(600)"});
    Process watcher = python_child(
        "import socket\n"
        "link = socket.create_connection(('127.0.0.1', int(sys.argv[1])), 60)\n"
        "os.write(1, b'+')\n"
        "try: link.recv(1)\n"
        "except ConnectionError: pass\n"
        "os.write(1, b'ended')",
        {output_of_child(*child, 5)});
    EXPECT_EQ(output_of_child(watcher, 1), "+");
    child.reset();
    EXPECT_EQ(output_of_child(watcher), "ended");
}

TEST(Process, ReportsAMissingProgram) {
    const auto child = Process::start({.command = {"./no such program"}});
    EXPECT_EQ(child ? 0 : child.error(), ENOENT);
}

}  // namespace
}  // namespace bezant::system
