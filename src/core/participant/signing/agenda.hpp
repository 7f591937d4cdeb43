// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace bezant {

/// What the parts of a SignedChain must still do before the present event ends. Any part may set a
/// flag, and the part that does the work clears it.
struct Agenda {
    bool is_review_due = false;  ///< the key's files and the peers' statuses may mean more now
    bool is_status_due = false;
    bool is_ahead_untold = false;  ///< no status has had the certificate above the tip yet
    bool has_new_epoch = false;    ///< so the next status has the handovers
    bool is_relay_due = false;     ///< votes or blocks may be due for a peer, or from one
    bool is_flush_due = false;     ///< and the votes that were withheld, too
    bool is_presence_due = false;  ///< running keys or servers may have changed
    bool is_report_due = false;    ///< and so may what is known of the club's machines
};

}  // namespace bezant
