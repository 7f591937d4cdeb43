// SPDX-License-Identifier: Apache-2.0
#include "node/node_index.hpp"

#include <utility>

namespace bezant::node {

NodeIndex::NodeIndex(const boost::asio::any_io_executor& executor, Driver& driver,
                     std::function<void()> completed)
    : driver_(driver),
      index_(driver.ledger(), driver.archive()),
      completed_(std::move(completed)),
      building_(executor, [this] { return build(); }) {
    driver_.add_companion(index_);
    building_.begin();
}

bool NodeIndex::build() {
    driver_.flush();
    const auto done = index_.scan();
    if (!done) driver_.database().exit_after_failed_write();
    if (*done) completed_();
    return *done;
}

}  // namespace bezant::node
