// SPDX-License-Identifier: Apache-2.0
#include "class/phone/funds.hpp"

#include <fmt/format.h>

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
    const std::string what = fmt::format("You can spend {} BZT just now", to_text(funds.free));
    if (amount <= funds.free)
        return input_error(what, "The fee comes on top, so pay a little less");
    std::string why;
    if (funds.is_paying) why = "What you have paid is gone, though it still waits for a block. ";
    if (funds.unripe != Amount{})
        why += fmt::format("You can spend your rewards of {} BZT after {} more {}. ",
                           to_text(funds.unripe), funds.blocks_until_ripe,
                           funds.blocks_until_ripe == 1 ? "block" : "blocks");
    if (funds.incoming != Amount{})
        why += fmt::format("The {} BZT that others have sent you count once they are in a block. ",
                           to_text(funds.incoming));
    return input_error(
        what, why + (why.empty() ? "Pay less, or ask somebody to pay you" : "Pay less for now"));
}

}  // namespace bezant::web
