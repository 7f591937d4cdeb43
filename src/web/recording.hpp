// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "web/exclusion.hpp"
#include "web/messages/run.hpp"

namespace bezant::web {

/// How much of a recording a page has already.
struct Seen {
    std::size_t events = 0;
    std::size_t blocks = 0;
    std::size_t payments = 0;
    std::size_t transfers = 0;
};

/// Returns how much of a recording the page has that asks for this target.
[[nodiscard]] Seen seen_in(std::string_view target);

/// Maximum number of events and transfers of a recording: about 200 MB.
inline constexpr std::size_t records_max = 2'000'000;

/// A run as the page reads it.
class Recording {
public:
    explicit Recording(Exclusion exclusion = at_once) : exclusively_(std::move(exclusion)) {}

    void set_world(const page::World& world);
    void add_block(const page::Block& block);
    void add_payment(const page::Payment& payment);
    /// Events and transfers are added in the order of these moments, which count from the start.
    void add_event(Duration at, Written<page::Happening> event);
    void add_transfer(Duration at, const page::Transfer& transfer);
    /// Says that everything up to this moment has been added.
    void advance(Duration to);
    void end(Duration at, const page::Result& result);
    void end(Duration at, const page::Failure& failure);

    [[nodiscard]] bool has_ended() const;
    /// Whether it is as long as a page can show.
    [[nodiscard]] bool is_full() const;

    /// What has come since, as a `Part`. It is limited in size: the page asks again until it has
    /// all. A world that changes is not set, but given here when the page lacks it.
    [[nodiscard]] std::string part(const Seen& seen, const page::World* world = nullptr) const;

private:
    struct Timed {
        JsonList values;
        std::vector<Duration> at;

        /// The end of the part that begins with `first`.
        [[nodiscard]] std::size_t end_of_part(std::size_t first) const;
        /// Up to when everything is known to a page that has this many.
        [[nodiscard]] Duration known(std::size_t count, Duration now) const {
            return count < at.size() ? at[count] : now;
        }
    };

    [[nodiscard]] page::Part part_after(const Seen& seen) const;

    Exclusion exclusively_;
    Omitted<Written<page::World>> world_;
    Timed events_;
    Timed transfers_;
    JsonList blocks_;
    JsonList payments_;
    Duration now_;
    /// Both are empty until the end.
    Omitted<Written<page::Result>> result_;
    Omitted<Written<page::Failure>> failure_;
};

}  // namespace bezant::web
