// SPDX-License-Identifier: Apache-2.0
// Your node. Read handout.md, and replace each `throw new NotWritten`, from the top down. Test it with
//
//     javac -g -d classes *.java && bezant lab test -- java -cp classes Node
//
// Plumbing.java has the data, the encodings and sha256. Print with log, not with System.out.
import java.util.List;
import java.util.Map;

/** Each `start` makes a new Node, so keep no state in static fields. Each `on` method returns its answer's members. */
public class Node extends Plumbing {
    /** Stage 1: double(m). Use sha256. */
    static byte[] doubleHash(byte[] message) {
        throw new NotWritten("doubleHash");
    }

    /** Stage 1: tagged(tag, m). tag.getBytes() gives the bytes of the tag, and join(a, b, c) joins bytes. */
    static byte[] taggedHash(String tag, byte[] message) {
        throw new NotWritten("taggedHash");
    }

    /** Stage 1: `block_hash`. Use encodeHeader, and toHex for the result. */
    static String blockHash(Header header) {
        throw new NotWritten("blockHash");
    }

    /** Stage 1: `owner`. fromHex gives the bytes of the key. */
    static String ownerOf(String publicKey) {
        throw new NotWritten("ownerOf");
    }

    /** Stage 1: `id`. Use encodeUnsigned. */
    static String idOf(Transaction transaction) {
        throw new NotWritten("idOf");
    }

    /** Stage 1: `merkle_root`. Use encodeTransaction. NO_HASH is 32 zero bytes. */
    static String merkleRoot(List<Transaction> transactions) {
        throw new NotWritten("merkleRoot");
    }

    /** Stage 1: `payment_hash`. Use encodeOutput for what is spent. */
    static String paymentHash(String genesisHash, Transaction payment, List<Output> spent) {
        throw new NotWritten("paymentHash");
    }

    /** Stage 1: `coinbase_hash`. Input.withTransaction and Transaction.withInputs make changed copies. */
    static String coinbaseHash(String genesisHash, Block block) {
        throw new NotWritten("coinbaseHash");
    }

    /** Stage 1: `sign`. Use Ed25519.sign, which takes and returns bytes. */
    static String signPayment(byte[] privateKey, String genesisHash, Transaction payment, List<Output> spent) {
        throw new NotWritten("signPayment");
    }

    /** Stage 1: `verify`. Use Ed25519.verify, which takes bytes. */
    static boolean verifyPayment(String genesisHash, Transaction payment, List<Output> spent) {
        throw new NotWritten("verifyPayment");
    }

    private final byte[] privateKey;
    private final String publicKey;
    private final Block genesis;
    // Stage 2 adds the coins and the mempool here, stage 3 the blocks, stage 5 the orphans, and stage 6 the peers.

    Node(byte[] privateKey, Block genesis) {
        this.privateKey = privateKey;
        this.publicKey = toHex(Ed25519.publicKey(privateKey));
        this.genesis = genesis;
    }

    /** Stage 1. This method is complete: it calls the methods above. */
    @Override
    Map<String, Object> onCompute(Event event) {
        String genesisHash = blockHash(genesis.header());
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

    /** Stage 2: returns Map.of("tip", hash, "balances", balances, "mempool", ids). The balances are a Map from owner to Long. */
    @Override
    Map<String, Object> onStatus(Event event) {
        throw new NotWritten("onStatus");
    }

    /**
     * Stage 2: adds event.transaction("payment") to the mempool if it is valid, and returns Map.of(). Stage 6 returns
     * Map.of("send", messages), with a List of Maps. Put the rules of a payment into a method of their own: blocks need them too.
     */
    @Override
    Map<String, Object> onPayment(Event event) {
        throw new NotWritten("onPayment");
    }

    /**
     * Stage 2: returns Map.of("payment", transaction) for event.text("owner"), event.number("amount") and event.number("fee"),
     * or NO_PAYMENT.
     */
    @Override
    Map<String, Object> onPay(Event event) {
        throw new NotWritten("onPay");
    }

    /**
     * Stage 3: adds event.block("block") if it is valid, and returns Map.of(). decodeNumber reads a hash as a number.
     * Stage 5 adds branches and orphans, and stage 6 `send`.
     */
    @Override
    Map<String, Object> onBlock(Event event) {
        throw new NotWritten("onBlock");
    }

    /** Stage 4: returns Map.of("block", block). */
    @Override
    Map<String, Object> onMine(Event event) {
        throw new NotWritten("onMine");
    }

    /** Stage 6: remembers event.text("peer"), and returns Map.of("send", messages). */
    @Override
    Map<String, Object> onConnected(Event event) {
        throw new NotWritten("onConnected");
    }

    /** Stage 6: returns Map.of("send", messages) with the block event.text("hash") for event.text("from"). */
    @Override
    Map<String, Object> onGetBlock(Event event) {
        throw new NotWritten("onGetBlock");
    }

    public static void main(String[] arguments) {
        run(arguments, Node::new);
    }
}
