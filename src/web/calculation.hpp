// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/ledger/target.hpp"
#include "study/report/blocks/shown_path.hpp"
#include "web/messages/calculations.hpp"

namespace bezant::web {

class SimulatedRun;

/// What visitors calculate by hand: POST api/NAME. Each request also has the member `run`.
struct Calculations {
    using Run = SimulatedRun;

    /// Returns the SHA-256 of a text of at most 100,000 bytes.
    static Result<Only<"hash">> hash(const Run& run, const Only<"text">& text);
    /// Hashes a header with up to 100 nonces in a row.
    static Result<page::Attempts> attempts(const Run& run, const page::Nonces& nonces);
    /// Makes a payment, and signs it with any participant's key.
    static Result<page::Signed> sign(const Run& run, const page::PaymentToSign& request);
    /// Makes a payment, and checks a signature of it with the payer's public key.
    static Result<page::Signed> verify(const Run& run, const page::PaymentToVerify& request);
    static Result<report::ShownPath> path(const Run& run, const page::PaymentInBlock& request);
    /// Alters a block of a run that is over. That may take as long as mining the block did.
    static Result<page::Altered> alter(const Run& run, const page::Alteration& request);
};
BOOST_DESCRIBE_STRUCT(Calculations, (), (hash, attempts, sign, verify, path, alter))

/// Returns a target as a hash is shown, so that the two can be compared digit by digit. It is empty
/// for a malformed target.
[[nodiscard]] std::string target_text(CompactTarget target);
/// Returns the mean number of attempts for a block with this target, which must be well-formed.
[[nodiscard]] double hashes_per_block(CompactTarget target);

}  // namespace bezant::web
