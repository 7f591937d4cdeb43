// SPDX-License-Identifier: Apache-2.0
// Reading the frames of a record that ends too early.
#include "node/record/record_frames.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace bezant::node {
namespace {

class CutRecord : public testing::Test {
protected:
    FrameChain chain;
    const Bytes head = chain.head();
    const Bytes frame = chain.frame(FrameKind::event, as_bytes("content"));
    const std::string record =
        std::string{head.begin(), head.end()} + std::string{frame.begin(), frame.end()};
};

TEST_F(CutRecord, IsTornUnlessItEndsBetweenFramesAndIsNotReadBeyondItsEnd) {
    for (std::size_t size = head.size(); size <= record.size(); ++size) {
        SCOPED_TRACE(size);
        std::istringstream in{record};  // the node has written more since the size was taken
        RecordReader reader = RecordReader::open(in, size).value();
        EXPECT_EQ(reader.next().value().has_value(), size == record.size());
        EXPECT_FALSE(reader.next().value());
        EXPECT_EQ(reader.is_torn(), size != head.size() && size != record.size());
        EXPECT_LE(reader.offset(), size);
    }
}

TEST_F(CutRecord, IsNotCalledDamagedIfItShrinksWhileItIsRead) {
    for (std::size_t size = 0; size < record.size(); ++size) {
        SCOPED_TRACE(size);
        std::istringstream in{record.substr(0, size)};
        auto reader = RecordReader::open(in, record.size());
        ASSERT_EQ(reader.has_value(), size >= head.size());
        if (!reader) continue;
        EXPECT_FALSE(reader->next().value());
        EXPECT_TRUE(reader->is_torn());
    }
}

}  // namespace
}  // namespace bezant::node
