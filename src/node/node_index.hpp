// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <functional>

#include "node/driver/driver.hpp"
#include "node/portioned_work.hpp"
#include "node/store/index/ledger_index.hpp"

namespace bezant::node {

/// The index of transactions and addresses in a running node. It is first built from the stored
/// blocks that it lacks, and then updated with each block. It lives on the participant's thread.
class NodeIndex {
public:
    /// The driver must outlive the index. `completed` is called when the index has caught up with
    /// the stored blocks.
    NodeIndex(const boost::asio::any_io_executor& executor, Driver& driver,
              std::function<void()> completed);
    ~NodeIndex() { driver_.remove_companion(index_); }
    NodeIndex(const NodeIndex&) = delete;
    NodeIndex& operator=(const NodeIndex&) = delete;

    [[nodiscard]] const store::LedgerIndex& ledger_index() const { return index_; }

private:
    [[nodiscard]] bool build();

    Driver& driver_;
    store::LedgerIndex index_;
    std::function<void()> completed_;
    PortionedWork building_;
};

}  // namespace bezant::node
