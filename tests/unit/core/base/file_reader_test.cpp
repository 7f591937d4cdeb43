// SPDX-License-Identifier: Apache-2.0
#include "core/base/file_reader.hpp"
#include <gtest/gtest.h>
#include "tests/support/error_of.hpp"

namespace bezant {
namespace {

/// Each file contains its own name; the file "missing" does not exist.
Result<Bytes> own_name(const std::string& path, std::size_t /*bytes_max*/) {
    if (path == "missing") return unexpected{input_error("there is no such file")};
    return Bytes{path.begin(), path.end()};
}

TEST(KeptFiles, EachReadHasItsOwnLimit) {
    const FileReader read = KeptFiles{own_name}.reader();
    EXPECT_TRUE(read("four", 100));
    EXPECT_TRUE(read("four", 4));
    EXPECT_EQ(error_of(read("four", 3)).value().what, oversized_file("four", 3).what);
}

TEST(KeptFiles, OnceClosedGiveOnlyTheFilesThatWereRead) {
    KeptFiles files{own_name};
    const FileReader read = files.reader();
    EXPECT_TRUE(read("known", 100));
    EXPECT_FALSE(read("missing", 100));
    files.close();
    EXPECT_TRUE(read("known", 100));
    for (const char* path : {"other", "missing"})
        EXPECT_EQ(error_of(read(path, 100)).value().kind, ErrorKind::forbidden) << path;
}

TEST(ReadText, NamesTheFirstLineInAnotherEncoding) {
    EXPECT_EQ(read_text(own_name, "one\ntwo", 100).value(), "one\ntwo");
    EXPECT_TRUE(error_of(read_text(own_name, "one\ncaf\xe9", 100))
                    .value()
                    .what.contains(":2: this text is not in UTF-8"));
}

}  // namespace
}  // namespace bezant
