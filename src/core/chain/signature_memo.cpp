// SPDX-License-Identifier: Apache-2.0
#include "core/chain/signature_memo.hpp"

#include <utility>

#include "core/base/check.hpp"

namespace bezant {

Hash256 SignatureMemo::key_of(const PublicKey& key, const Hash256& message,
                              const Signature& signature) {
    return Sha256{}.update(key.view()).update(message.view()).update(signature.view()).finish();
}

bool SignatureMemo::is_valid(const PublicKey& key, const Hash256& message,
                             const Signature& signature) {
    const Hash256 memo_key = key_of(key, message, signature);
    if (const auto remembered = recall(memo_key)) return *remembered;
    const bool valid = verifier_.is_valid(key, message, signature);
    ++verified_;
    remember(memo_key, valid);
    return valid;
}

std::vector<bool> SignatureMemo::are_valid(std::span<const SignedHash> signatures) {
    std::vector<bool> verdicts(signatures.size());
    std::vector<SignedHash> unknown;
    std::vector<std::pair<std::size_t, Hash256>> indices;  // of the unknown ones, with their keys
    for (std::size_t i = 0; i < signatures.size(); ++i) {
        const SignedHash& each = signatures[i];
        const Hash256 memo_key = key_of(each.key, each.message, each.signature);
        if (const auto remembered = recall(memo_key)) {
            verdicts[i] = *remembered;
        } else {
            unknown.push_back(each);
            indices.emplace_back(i, memo_key);
        }
    }
    const std::vector<bool> found = verifier_.are_valid(unknown);
    verified_ += unknown.size();
    for (std::size_t i = 0; i < unknown.size(); ++i) {
        verdicts[indices[i].first] = found[i];
        if (found[i]) remember(indices[i].second, true);
    }
    return verdicts;
}

void SignatureMemo::expect_valid(const PublicKey& key, const Hash256& message,
                                 const Signature& signature) {
    const Hash256 memo_key = key_of(key, message, signature);
    if (const auto remembered = recall(memo_key)) {
        CHECK(*remembered, "the program's own signatures are valid");
        return;
    }
    verifier_.expect_valid(key, message, signature);
    ++verified_;
    remember(memo_key, true);
}

std::optional<bool> SignatureMemo::recall(const Hash256& memo_key) {
    if (const auto found = recent_.find(memo_key); found != recent_.end()) return found->second;
    if (const auto found = older_.find(memo_key); found != older_.end()) return found->second;
    return std::nullopt;
}

// Two halves: when the recent one is full it becomes the older one, which goes.
void SignatureMemo::remember(const Hash256& memo_key, bool valid) {
    if (recent_.size() >= verdicts_max_ / 2) {
        older_ = std::move(recent_);
        recent_.clear();
    }
    recent_.emplace(memo_key, valid);
}

}  // namespace bezant
