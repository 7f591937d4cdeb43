// SPDX-License-Identifier: Apache-2.0
// Checks that any bytes are either refused, with an offset inside them, or are the one encoding of
// an unsigned payment, whose fee can be computed and whose text form can be read.
#include "core/base/check.hpp"
#include "wallet/keys/unsigned_payment.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using namespace bezant;
    (void)keys::unsigned_payment_from_text({reinterpret_cast<const char*>(data), size});
    // Few inputs have the right checksum by chance, so each is also tried with it appended.
    for (const bool mend : {false, true}) {
        Bytes bytes{data, data + size};
        if (mend) {
            const Hash256 checksum = sha256(bytes);
            bytes.insert(bytes.end(), checksum.bytes.begin(), checksum.bytes.end());
        }
        const auto payment = keys::unsigned_payment_from_bytes(bytes);
        if (!payment) {
            CHECK(payment.error().offset <= bytes.size(),
                  "the offset of an error is inside the input");
            continue;
        }
        CHECK(encoded(*payment) == bytes, "an unsigned payment has one encoding");
        CHECK(payment->spent.size() == payment->transaction.inputs.size(), "each input has a coin");
        (void)keys::fee_of(*payment);
        CHECK(keys::unsigned_payment_from_text(keys::to_hex_text(*payment)) == *payment,
              "what is written can be read");
    }
    return 0;
}
