// SPDX-License-Identifier: Apache-2.0
// A node that passes all stages of handout.md. It replaces Node.java of the starter for Java.
//
// Each valid block keeps its own copy of the coins that exist after it. So a block on any branch is checked in the same way, and
// a reorganisation has nothing to undo.
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

public class Node extends Plumbing {
    static final long SUBSIDY = 10 * 100_000_000L;
    static final int MAX_BYTES = 20_000;  // of a transaction, and of a block
    static final int MATURITY = 3;  // a reward can be spent so many blocks later
    static final int MEDIAN_BLOCKS = 11;
    static final int FUTURE_SECONDS = 7_200;
    static final long COINBASE_INDEX = 0xFFFFFFFFL;

    // ---- Hashes and signatures

    static byte[] doubleHash(byte[] message) {
        return sha256(sha256(message));
    }

    static byte[] taggedHash(String tag, byte[] message) {
        byte[] prefix = sha256(tag.getBytes());
        return sha256(join(prefix, prefix, message));
    }

    static String blockHash(Header header) {
        return toHex(doubleHash(encodeHeader(header)));
    }

    static String ownerOf(String publicKey) {
        return toHex(taggedHash("bezant/public-key", fromHex(publicKey)));
    }

    static String idOf(Transaction transaction) {
        return toHex(taggedHash("bezant/transaction-id", encodeUnsigned(transaction)));
    }

    static String merkleRoot(List<Transaction> transactions) {
        List<byte[]> level = transactions.stream().map(each -> doubleHash(encodeTransaction(each))).toList();
        while (level.size() > 1) {
            List<byte[]> parents = new ArrayList<>();
            for (int i = 0; i < level.size(); i += 2) {
                parents.add(i + 1 < level.size() ? doubleHash(join(level.get(i), level.get(i + 1))) : level.get(i));
            }
            level = parents;
        }
        return level.isEmpty() ? NO_HASH : toHex(level.get(0));
    }

    static String paymentHash(String genesisHash, Transaction payment, List<Output> spent) {
        byte[] message = join(fromHex(genesisHash), encodeUnsigned(payment));
        for (Output each : spent) message = join(message, encodeOutput(each));
        return toHex(taggedHash("bezant/signature", message));
    }

    static List<Transaction> paymentsOf(Block block) {
        return block.transactions().subList(1, block.transactions().size());
    }

    static String coinbaseHash(String genesisHash, Block block) {
        Transaction coinbase = block.transactions().get(0);
        Transaction copy = coinbase.withInputs(List.of(coinbase.inputs().get(0).withTransaction(NO_HASH)));
        return toHex(taggedHash("bezant/coinbase", join(fromHex(genesisHash), fromHex(block.header().previous()),
                encodeUnsigned(copy), fromHex(merkleRoot(paymentsOf(block))))));
    }

    static String sign(byte[] privateKey, String hash) {
        return toHex(Ed25519.sign(privateKey, fromHex(hash)));
    }

    static String signPayment(byte[] privateKey, String genesisHash, Transaction payment, List<Output> spent) {
        return sign(privateKey, paymentHash(genesisHash, payment, spent));
    }

    /** The inputs of one owner usually repeat one signature, which is verified only once. */
    static boolean areSigned(List<Input> inputs, String hash) {
        return inputs.stream().map(each -> Map.entry(each.publicKey(), each.signature())).distinct()
                .allMatch(pair -> Ed25519.verify(fromHex(pair.getKey()), fromHex(hash), fromHex(pair.getValue())));
    }

    static boolean verifyPayment(String genesisHash, Transaction payment, List<Output> spent) {
        return areSigned(payment.inputs(), paymentHash(genesisHash, payment, spent));
    }

    static Transaction withSignature(Transaction transaction, String signature) {
        return transaction.withInputs(transaction.inputs().stream().map(each -> each.withSignature(signature)).toList());
    }

    // ---- Payments and coins

    /** A payment or block breaks the rule that the exception names. */
    @SuppressWarnings("serial")
    static final class Invalid extends Exception {
        Invalid(String rule) { super(rule); }
    }

    static void require(boolean condition, String rule) throws Invalid {
        if (!condition) throw new Invalid(rule);
    }

    record CoinName(String transaction, long index) {}

    /** An unspent output, and the lowest height of a block that may spend it. */
    record Coin(Output output, long matureAt) {}

    static Map<CoinName, Coin> coinsOf(Transaction transaction, long matureAt) {
        String id = idOf(transaction);
        Map<CoinName, Coin> coins = new HashMap<>();
        for (Output each : transaction.outputs()) coins.put(new CoinName(id, coins.size()), new Coin(each, matureAt));
        return coins;
    }

    static long total(List<Output> outputs) throws Invalid {
        long sum = 0;
        for (Output each : outputs) {
            require(each.amount() <= Long.MAX_VALUE - sum, "amount_overflow");
            sum += each.amount();
        }
        return sum;
    }

    /** Checks the rules that payments and coinbases share. */
    static void checkTransaction(Transaction transaction) throws Invalid {
        require(encodeTransaction(transaction).length <= MAX_BYTES, "oversized_transaction");
        require(transaction.version() == 1, "unknown_transaction_version");
        require(transaction.outputs().stream().allMatch(each -> each.amount() > 0), "zero_output");
    }

    /** Spends and makes coins as the payment does at this height, and returns its fee. An invalid one changes nothing. */
    long applyPayment(Transaction payment, Map<CoinName, Coin> coins, long height) throws Invalid {
        checkTransaction(payment);
        require(!payment.inputs().isEmpty(), "no_inputs");
        require(!payment.outputs().isEmpty(), "no_outputs");
        require(payment.lockHeight() <= height, "locked");
        Set<CoinName> names = new LinkedHashSet<>();
        List<Output> spent = new ArrayList<>();
        for (Input input : payment.inputs()) {
            CoinName name = new CoinName(input.transaction(), input.index());
            Coin coin = coins.get(name);
            require(names.add(name), "duplicate_input");
            require(coin != null, "unknown_coin or coin_already_spent");
            require(coin.matureAt() <= height, "immature_coinbase");
            require(ownerOf(input.publicKey()).equals(coin.output().owner()), "wrong_owner");
            spent.add(coin.output());
        }
        long fee = total(spent) - total(payment.outputs());
        require(fee >= 0, "outputs_exceed_inputs");
        require(verifyPayment(genesisHash, payment, spent), "bad_signature");
        coins.keySet().removeAll(names);
        coins.putAll(coinsOf(payment, 0));
        return fee;
    }

    // ---- Blocks

    /** A valid block with the unspent coins after it, and through `parent` all blocks before it. */
    record Chain(Block block, String hash, long height, Chain parent, Map<CoinName, Coin> coins) {
        /** Returns the median time of the last blocks. The next block must be later. */
        long medianTime() {
            List<Long> times = Stream.iterate(this, Objects::nonNull, Chain::parent).limit(MEDIAN_BLOCKS)
                    .map(each -> each.block().header().time()).sorted().toList();
            return times.get(times.size() / 2);
        }
    }

    static boolean meetsTarget(Header header) {
        int exponent = (int) (header.target() >> 24);
        BigInteger limit = BigInteger.valueOf(header.target() & 0xFFFFFF).shiftLeft(8 * (exponent - 3));
        return decodeNumber(fromHex(blockHash(header))).compareTo(limit) <= 0;
    }

    static boolean isCoinbase(Transaction transaction) {
        return transaction.inputs().size() == 1 && transaction.inputs().get(0).index() == COINBASE_INDEX;
    }

    static void checkHeader(Header header, Chain parent, long now) throws Invalid {
        require(header.version() == 1, "unknown_block_version");
        require(header.target() == parent.block().header().target(), "wrong_target");
        require(meetsTarget(header), "insufficient_work");
        require(header.time() > parent.medianTime(), "time_too_early");
        require(header.time() <= now + FUTURE_SECONDS, "time_too_late");
    }

    Transaction checkedCoinbase(Block block, long height) throws Invalid {
        require(!block.transactions().isEmpty() && isCoinbase(block.transactions().get(0)), "missing_coinbase");
        require(paymentsOf(block).stream().noneMatch(Node::isCoinbase), "extra_coinbase");
        Transaction coinbase = block.transactions().get(0);
        checkTransaction(coinbase);
        require(coinbase.lockHeight() == height, "coinbase_wrong_height");
        require(areSigned(coinbase.inputs(), coinbaseHash(genesisHash, block)), "coinbase_bad_signature");
        return coinbase;
    }

    /** Returns the chain that ends with this block. */
    Chain extend(Chain parent, Block block, long now) throws Invalid {
        long height = parent.height() + 1;
        checkHeader(block.header(), parent, now);
        require(encodeBlock(block).length <= MAX_BYTES, "oversized_block");
        require(block.header().merkleRoot().equals(merkleRoot(block.transactions())), "merkle_root_mismatch");
        Transaction coinbase = checkedCoinbase(block, height);
        Map<CoinName, Coin> coins = new HashMap<>(parent.coins());
        long fees = 0;
        for (Transaction payment : paymentsOf(block)) fees += applyPayment(payment, coins, height);
        require(total(coinbase.outputs()) <= SUBSIDY + fees, "coinbase_overclaims");
        coins.putAll(coinsOf(coinbase, height + MATURITY));
        return new Chain(block, blockHash(block.header()), height, parent, coins);
    }

    /** Returns the payments of the blocks that only the old chain has, oldest first. */
    static List<Transaction> paymentsLeft(Chain old, Chain best) {
        List<Transaction> payments = new ArrayList<>();
        while (old != best) {
            if (best.height() > old.height()) {
                best = best.parent();
            } else {
                payments.addAll(0, paymentsOf(old.block()));
                old = old.parent();
            }
        }
        return payments;
    }

    // ---- The node

    /** The valid payments that wait for the block after the tip, in an order in which that block may have them. */
    final class Mempool {
        final long height = tip.height() + 1;
        final Map<CoinName, Coin> coins = new HashMap<>(tip.coins());  // the unspent coins after all its payments
        final List<Transaction> payments = new ArrayList<>();
        long fees = 0;

        /** Adds the payment if it is valid, and returns whether it is. One that is here already finds its coins spent. */
        boolean add(Transaction payment) {
            try {
                fees += applyPayment(payment, coins, height);
            } catch (Invalid rule) {
                log("payment", idOf(payment).substring(0, 8), "is refused:", rule.getMessage());
                return false;
            }
            return payments.add(payment);
        }
    }

    private final byte[] privateKey;
    private final String publicKey;
    private final String owner;
    private final String genesisHash;
    private final Map<String, Chain> chains = new HashMap<>();  // every valid block, by its hash
    private final Map<String, Set<Block>> orphans = new HashMap<>();  // by the hash of the parent that they wait for
    private final Set<String> peers = new LinkedHashSet<>();
    private Chain tip;
    private Mempool mempool;

    Node(byte[] privateKey, Block genesis) {
        this.privateKey = privateKey;
        publicKey = toHex(Ed25519.publicKey(privateKey));
        owner = ownerOf(publicKey);
        genesisHash = blockHash(genesis.header());
        tip = new Chain(genesis, genesisHash, 0, null, coinsOf(genesis.transactions().get(0), 0));
        chains.put(genesisHash, tip);
        mempool = new Mempool();
    }

    /** Returns the answer that sends a payment or block to these peers. */
    static Map<String, Object> send(Set<String> receivers, String type, Object content) {
        return Map.of("send", receivers.stream().map(peer -> Map.of("to", peer, "type", type, type, content)).toList());
    }

    @Override
    Map<String, Object> onCompute(Event event) {
        return Map.of("value", switch (event.text("what")) {
            case "block_hash" -> blockHash(event.header("header"));
            case "owner" -> ownerOf(event.text("public_key"));
            case "id" -> idOf(event.transaction("transaction"));
            case "merkle_root" -> merkleRoot(event.transactions("transactions"));
            case "payment_hash" -> paymentHash(genesisHash, event.transaction("transaction"), event.outputs("spent"));
            case "coinbase_hash" -> coinbaseHash(genesisHash, event.block("block"));
            case "sign" -> signPayment(privateKey, genesisHash, event.transaction("transaction"), event.outputs("spent"));
            case "verify" -> verifyPayment(genesisHash, event.transaction("transaction"), event.outputs("spent"));
            default -> throw new IllegalArgumentException("the event asks for the unknown value " + event.text("what"));
        });
    }

    @Override
    Map<String, Object> onStatus(Event event) {
        Map<String, Long> balances = new HashMap<>();
        for (Coin coin : tip.coins().values()) balances.merge(coin.output().owner(), coin.output().amount(), Long::sum);
        return Map.of("tip", tip.hash(), "balances", balances, "mempool", mempool.payments.stream().map(Node::idOf).toList());
    }

    @Override
    Map<String, Object> onPayment(Event event) {
        Transaction payment = event.transaction("payment");
        return mempool.add(payment) ? send(peers, "payment", payment) : Map.of();
    }

    @Override
    Map<String, Object> onPay(Event event) {
        long change = -event.number("amount") - event.number("fee");
        List<Input> inputs = new ArrayList<>();
        List<Output> spent = new ArrayList<>();
        for (var coin : ownCoins()) {
            if (change >= 0) break;
            inputs.add(new Input(coin.getKey().transaction(), coin.getKey().index(), publicKey, NO_SIGNATURE));
            spent.add(coin.getValue().output());
            change += coin.getValue().output().amount();
        }
        if (change < 0) return NO_PAYMENT;
        Output paid = new Output(event.number("amount"), event.text("owner"));
        Transaction payment = new Transaction(1, inputs, change > 0 ? List.of(paid, new Output(change, owner)) : List.of(paid), 0);
        return Map.of("payment", withSignature(payment, signPayment(privateKey, genesisHash, payment, spent)));
    }

    /** Returns the coins that a new payment may spend. The largest come first, for a small payment. */
    List<Map.Entry<CoinName, Coin>> ownCoins() {
        return mempool.coins.entrySet().stream()
                .filter(each -> each.getValue().output().owner().equals(owner) && each.getValue().matureAt() <= mempool.height)
                .sorted(Comparator.comparingLong(each -> -each.getValue().output().amount())).toList();
    }

    @Override
    Map<String, Object> onMine(Event event) {
        Input miner = new Input(NO_HASH, COINBASE_INDEX, publicKey, NO_SIGNATURE);
        var coinbase = new Transaction(1, List.of(miner), List.of(new Output(SUBSIDY + mempool.fees, owner)), mempool.height);
        List<Transaction> transactions = new ArrayList<>(mempool.payments);
        transactions.add(0, coinbase);
        long time = Math.max(event.number("time"), tip.medianTime() + 1);
        Header header = new Header(1, tip.hash(), NO_HASH, time, tip.block().header().target(), 0);
        transactions.set(0, withSignature(coinbase, sign(privateKey, coinbaseHash(genesisHash, new Block(header, transactions)))));
        header = header.withMerkleRoot(merkleRoot(transactions));  // the root covers the signature, so it comes second
        while (!meetsTarget(header)) header = header.withNonce(header.nonce() + 1);
        return Map.of("block", new Block(header, transactions));
    }

    @Override
    Map<String, Object> onBlock(Event event) {
        Block block = event.block("block");
        if (chains.containsKey(blockHash(block.header()))) return Map.of();
        if (!chains.containsKey(block.header().previous())) return keepOrphan(block, event.text("from"));
        Chain best = connect(block, event.number("time"));
        if (best == tip) return Map.of();
        changeTip(best);
        return send(peers, "block", tip.block());
    }

    /** Keeps a block until its parent is there. The hash does not tell a tampered copy from the true block, so both stay. */
    Map<String, Object> keepOrphan(Block block, String sender) {
        String parent = block.header().previous();
        orphans.computeIfAbsent(parent, hash -> new LinkedHashSet<>()).add(block);
        return sender == null ? Map.of() : Map.of("send", List.of(Map.of("to", sender, "type", "get_block", "hash", parent)));
    }

    /** Adds a block whose parent is there, and the orphans that wait for it. Returns what the tip must be afterwards. */
    Chain connect(Block first, long now) {
        Chain best = tip;
        Queue<Block> waiting = new ArrayDeque<>(List.of(first));
        while (!waiting.isEmpty()) {
            Block block = waiting.remove();
            try {
                Chain chain = extend(chains.get(block.header().previous()), block, now);
                chains.put(chain.hash(), chain);
                if (chain.height() > best.height()) best = chain;
                if (orphans.containsKey(chain.hash())) waiting.addAll(orphans.remove(chain.hash()));
            } catch (Invalid rule) {
                log("block", blockHash(block.header()).substring(0, 8), "is refused:", rule.getMessage());
            }
        }
        return best;
    }

    void changeTip(Chain best) {
        List<Transaction> candidates = paymentsLeft(tip, best);
        candidates.addAll(mempool.payments);
        tip = best;
        mempool = new Mempool();
        candidates.forEach(mempool::add);
    }

    @Override
    Map<String, Object> onConnected(Event event) {
        peers.add(event.text("peer"));
        return tip.height() > 0 ? send(Set.of(event.text("peer")), "block", tip.block()) : Map.of();
    }

    @Override
    Map<String, Object> onGetBlock(Event event) {
        Chain chain = chains.get(event.text("hash"));
        String asker = event.text("from");
        return chain == null || asker == null ? Map.of() : send(Set.of(asker), "block", chain.block());
    }

    public static void main(String[] arguments) {
        run(arguments, Node::new);
    }
}
