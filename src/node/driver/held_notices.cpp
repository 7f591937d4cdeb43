// SPDX-License-Identifier: Apache-2.0
#include "node/driver/held_notices.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

namespace bezant::node {

namespace {

/// What tells a notice later, from copies of what it refers to.
struct Keeper {
    using Tell = HeldNotices::Tell;
    Time at;

    std::function<void(const Tell&)> operator()(const TipMoved& notice) const {
        return [at = at, change = notice.change, pool = notice.pool](const Tell& tell) {
            tell(TipMoved{.change = change, .pool = pool}, at);
        };
    }
    std::function<void(const Tell&)> operator()(const BlockRefused& notice) const {
        return [at = at, from = notice.from, block = notice.block,
                rejection = notice.rejection](const Tell& tell) {
            tell(BlockRefused{.from = from, .block = block, .rejection = rejection}, at);
        };
    }
    std::function<void(const Tell&)> operator()(const PaymentRefused& notice) const {
        return [at = at, from = notice.from, payment = notice.payment,
                refusal = notice.refusal](const Tell& tell) {
            tell(PaymentRefused{.from = from, .payment = payment, .refusal = refusal}, at);
        };
    }
    std::function<void(const Tell&)> operator()(const SubmissionRefused& notice) const {
        std::optional<Rejection> rejection;
        if (notice.rejection != nullptr) rejection = *notice.rejection;
        return [at = at, block = notice.block, rejection = std::move(rejection)](const Tell& tell) {
            tell(SubmissionRefused{.block = block, .rejection = rejection ? &*rejection : nullptr},
                 at);
        };
    }
    std::function<void(const Tell&)> operator()(const DataRefused& notice) const {
        return [at = at, from = notice.from, what = notice.what, refusal = notice.refusal,
                is_routine = notice.is_routine](const Tell& tell) {
            tell(
                DataRefused{
                    .from = from, .what = what, .refusal = refusal, .is_routine = is_routine},
                at);
        };
    }
    /// The others refer to nothing.
    template <class Plain>
    std::function<void(const Tell&)> operator()(const Plain& notice) const {
        return [at = at, notice](const Tell& tell) { tell(notice, at); };
    }
};

}  // namespace

void HeldNotices::keep(const Notice& notice, Time at) {
    kept_.push_back(std::visit(Keeper{at}, notice));
}

void HeldNotices::write_begins() {
    std::ranges::move(kept_, std::back_inserter(in_write_));
    kept_.clear();
}

void HeldNotices::tell(const Tell& tell) {
    for (const Kept& kept : std::exchange(in_write_, {})) kept(tell);
}

}  // namespace bezant::node
