// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/ledger/codec.hpp"
#include "core/participant/participant.hpp"

namespace bezant::node {

/// Encodes the options as in docs/spec/formats.md, "Options".
void encode(Encoder& out, const ParticipantOptions& options);
/// Decodes options. Fails if no participant can be made with them.
[[nodiscard]] ParticipantOptions decode_participant_options(Decoder& in);

}  // namespace bezant::node
