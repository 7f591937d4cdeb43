// SPDX-License-Identifier: Apache-2.0
#include "class/phone/funds.hpp"

#include <algorithm>

namespace bezant::web {

Funds funds_of(const OwnLedger& ledger) {
    const Participant& participant = ledger.face().participant();
    const Mempool& pool = participant.mempool();
    const Archive& archive = ledger.archive();
    Funds funds;
    std::set<CoinIndex> change;
    for (const TransactionIndex payment : pool.payments()) {
        const TransactionFact& fact = archive.transactions()[payment];
        if (!participant.wallet().is_payer_of(fact.transaction)) continue;
        change.insert(fact.creates.begin(), fact.creates.end());
        funds.is_paying = true;
    }
    std::pair<bool, Amount> best;
    for (CoinIndex coin{0}; coin.value < archive.coins().size(); ++coin.value) {
        const Output* output = archive.coins().output(coin);
        if (output == nullptr || output->owner != participant.wallet().owner()) continue;
        const CoinLookup found = pool.coin(coin, ledger.face().tip());
        if (found.state != CoinState::unspent || pool.spender(coin)) continue;
        const std::uint32_t next_height = participant.chain().height().value + 1;
        const std::uint32_t ripe_at =
            found.coin.height.value + archive.parameters().coinbase_maturity;
        if (found.coin.coinbase && next_height < ripe_at) {
            funds.unripe.value += output->amount.value;
            funds.blocks_until_ripe = std::max(funds.blocks_until_ripe, ripe_at - next_height);
        } else if (pool.creates(coin) && !change.contains(coin)) {
            funds.incoming.value += output->amount.value;
        } else {
            funds.free.value += output->amount.value;
            const std::pair rank{!pool.creates(coin), output->amount};
            if (rank <= best) continue;
            best = rank;
            funds.largest = {.name = archive.coins().outpoint(coin), .output = *output};
        }
    }
    return funds;
}

Error shortage_of(const Funds& funds, Amount amount) {
    Error error =
        input_error(phrase("You can spend {amount} BZT just now", {{"amount", funds.free}}));
    if (amount <= funds.free) {
        advise(error, phrase("The fee comes on top, so pay a little less"));
        return error;
    }
    if (funds.is_paying)
        advise(error, phrase("What you have paid is gone, though it still waits for a block."));
    if (funds.unripe != Amount{}) {
        advise(error, plural_phrase(
                          "You can spend your rewards of {amount} BZT after {count} more block.",
                          "You can spend your rewards of {amount} BZT after {count} more blocks.",
                          funds.blocks_until_ripe, {{"amount", funds.unripe}}));
    }
    if (funds.incoming != Amount{}) {
        advise(error,
               phrase("The {amount} BZT that others have sent you count once they are in a block.",
                      {{"amount", funds.incoming}}));
    }
    advise(error, error.advice.empty() ? phrase("Pay less, or ask somebody to pay you")
                                       : phrase("Pay less for now"));
    return error;
}

}  // namespace bezant::web
