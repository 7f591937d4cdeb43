// SPDX-License-Identifier: Apache-2.0
#include "node/peers/send_queue.hpp"

#include <utility>

#include "node/peers/frame_reader.hpp"

namespace bezant::node {

namespace {

Bytes framed(ByteView message) {
    Bytes frame;
    frame.reserve(frame_head_bytes + message.size());
    append_frame(frame, message);
    return frame;
}

/// Appends the frame of a queued item, encoding it if necessary.
struct FrameWriter {
    Bytes& out;
    MessageSource* source;

    void operator()(const Bytes& frame) const { out.insert(out.end(), frame.begin(), frame.end()); }
    void operator()(BlockIndex block) const { append_frame(out, source->block_message(block)); }
    void operator()(const FullTransactionId& payment) const {
        append_frame(out, source->payment_message(payment));
    }
};

}  // namespace

void SendQueue::add_message(ByteView message) { add(prompt_, framed(message)); }
void SendQueue::add_block(BlockIndex block) { add(prompt_, block); }
void SendQueue::add_payment(const FullTransactionId& payment) { add(patient_, payment); }
void SendQueue::add_pong(ByteView message) { add(patient_, framed(message)); }

void SendQueue::write_to(Bytes& out, std::size_t enough, MessageSource* source) {
    while (!empty() && out.size() < enough) {
        const std::size_t before = out.size();
        const bool is_overtaking = !is_turn_of_patient();
        std::visit(FrameWriter{out, source}, take(is_overtaking ? prompt_ : patient_).what);
        if (is_overtaking && !patient_.empty())
            overtaking_bytes_ += out.size() - before;
        else
            overtaking_bytes_ = 0;
    }
}

/// Returns whether a payment or a pong is sent next.
bool SendQueue::is_turn_of_patient() const {
    if (patient_.empty()) return false;
    if (prompt_.empty()) return true;
    const Waiting& next = patient_.front();
    if (std::holds_alternative<Frame>(next.what)) return next.number < prompt_.front().number;
    return overtaking_bytes_ >= overtaking_bytes_max;
}

void SendQueue::drop_data() {
    Lane before = std::exchange(prompt_, {});
    clear();
    for (Waiting& waiting : before) {
        if (auto* frame = std::get_if<Frame>(&waiting.what)) add(prompt_, std::move(*frame));
    }
}

void SendQueue::clear() {
    prompt_.clear();
    patient_.clear();
    bytes_ = 0;
}

void SendQueue::add(Lane& lane, decltype(Waiting::what) what) {
    lane.push_back({.number = added_++, .what = std::move(what)});
    bytes_ += bytes_of(lane.back());
}

SendQueue::Waiting SendQueue::take(Lane& lane) {
    Waiting next = std::move(lane.front());
    lane.pop_front();
    bytes_ -= bytes_of(next);
    return next;
}

std::size_t SendQueue::bytes_of(const Waiting& waiting) {
    const auto* frame = std::get_if<Frame>(&waiting.what);
    return sizeof(waiting) + (frame == nullptr ? 0 : frame->size());
}

}  // namespace bezant::node
