// SPDX-License-Identifier: Apache-2.0
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What every node needs, and what teaches little: the data, its encoding, SHA-256, and the loop over lines.
 *
 * You need not change this file. Node extends this class, so it can use these names directly. Hashes, keys and signatures in the
 * data are hexadecimal text: fromHex and toHex convert between such text and bytes. Compare texts and records with equals, not ==.
 */
abstract class Plumbing {
    // ---- The data. A record never changes: each `with` returns a copy. A u32 is a long, because an int is too small.

    static final String NO_HASH = "00".repeat(32);
    static final String NO_SIGNATURE = "00".repeat(64);

    /** A coin. A sum of amounts may not fit into a long: use Math.addExact or BigInteger. */
    record Output(long amount, String owner) {}

    /** Names a coin by the id of the transaction that has made it, and by its position among the outputs there. */
    record Input(String transaction, long index, String publicKey, String signature) {
        Input withTransaction(String other) { return new Input(other, index, publicKey, signature); }
        Input withSignature(String other) { return new Input(transaction, index, publicKey, other); }
    }

    record Transaction(long version, List<Input> inputs, List<Output> outputs, long lockHeight) {
        Transaction withInputs(List<Input> others) { return new Transaction(version, others, outputs, lockHeight); }
    }

    record Header(long version, String previous, String merkleRoot, long time, long target, long nonce) {
        Header withMerkleRoot(String other) { return new Header(version, previous, other, time, target, nonce); }
        Header withNonce(long other) { return new Header(version, previous, merkleRoot, time, target, other); }
    }

    record Block(Header header, List<Transaction> transactions) {}

    /** An event. Read a member by its kind and its name in the handout: number("time"), transaction("payment"). */
    record Event(Object json) {
        /** Returns a text. That of "from" is null for your own user. */
        String text(String name) { return textIn(json, name); }
        long number(String name) { return numberIn(json, name); }
        Header header(String name) { return readHeader(member(json, name)); }
        Block block(String name) { return readBlock(member(json, name)); }
        Transaction transaction(String name) { return readTransaction(member(json, name)); }
        List<Transaction> transactions(String name) { return listIn(json, name, Plumbing::readTransaction); }
        List<Output> outputs(String name) { return listIn(json, name, Plumbing::readOutput); }
    }

    // ---- Bytes

    static byte[] fromHex(String text) {
        return HexFormat.of().parseHex(text);
    }

    static String toHex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    /** Returns the bytes of all parts, one after the other. */
    static byte[] join(byte[]... parts) {
        var joined = new ByteArrayOutputStream();
        for (byte[] part : parts) joined.writeBytes(part);
        return joined.toByteArray();
    }

    /** Returns the 32 bytes of SHA-256. */
    static byte[] sha256(byte[] message) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(message);
        } catch (NoSuchAlgorithmException cause) {
            throw new IllegalStateException(cause);
        }
    }

    // ---- The encodings

    /** Returns a number in so many bytes, the lowest first. */
    static byte[] encodeNumber(long number, int size) {
        byte[] bytes = new byte[size];
        for (int i = 0; i < size; i++) bytes[i] = (byte) (number >>> (8 * i));
        return bytes;
    }

    /** Reads bytes as a number, the lowest first. The result is never negative. */
    static BigInteger decodeNumber(byte[] bytes) {
        byte[] reversed = new byte[bytes.length];
        for (int i = 0; i < bytes.length; i++) reversed[i] = bytes[bytes.length - 1 - i];
        return new BigInteger(1, reversed);
    }

    static byte[] encodeHeader(Header header) {
        return join(encodeNumber(header.version(), 4), fromHex(header.previous()), fromHex(header.merkleRoot()),
                encodeNumber(header.time(), 4), encodeNumber(header.target(), 4), encodeNumber(header.nonce(), 4));
    }

    static byte[] encodeOutput(Output output) {
        return join(encodeNumber(output.amount(), 8), fromHex(output.owner()));
    }

    /** Returns the encoding with signatures. */
    static byte[] encodeTransaction(Transaction transaction) {
        return encodeWithInputs(transaction, input -> join(encodeUnsignedInput(input), fromHex(input.signature())));
    }

    /** Returns the encoding without signatures, which the handout calls unsigned(t). */
    static byte[] encodeUnsigned(Transaction transaction) {
        return encodeWithInputs(transaction, Plumbing::encodeUnsignedInput);
    }

    static byte[] encodeBlock(Block block) {
        return join(encodeHeader(block.header()), encodeList(block.transactions(), Plumbing::encodeTransaction));
    }

    private static byte[] encodeUnsignedInput(Input input) {
        return join(fromHex(input.transaction()), encodeNumber(input.index(), 4), fromHex(input.publicKey()));
    }

    private static byte[] encodeWithInputs(Transaction transaction, Function<Input, byte[]> encodeInput) {
        return join(encodeNumber(transaction.version(), 4), encodeList(transaction.inputs(), encodeInput),
                encodeList(transaction.outputs(), Plumbing::encodeOutput), encodeNumber(transaction.lockHeight(), 4));
    }

    private static <Item> byte[] encodeList(List<Item> items, Function<Item, byte[]> encodeItem) {
        byte[] length = items.size() < 253 ? encodeNumber(items.size(), 1) : join(fromHex("fd"), encodeNumber(items.size(), 2));
        return join(length, join(items.stream().map(encodeItem).toArray(byte[][]::new)));
    }

    // ---- From JSON to the data

    private static Object member(Object json, String name) {
        if (json instanceof Map<?, ?> members && members.containsKey(name)) return members.get(name);
        throw new IllegalArgumentException("the event has no member " + name + "; the handout lists those of each type");
    }

    private static String textIn(Object json, String name) {
        return (String) member(json, name);
    }

    private static long numberIn(Object json, String name) {
        return (Long) member(json, name);
    }

    private static <Item> List<Item> listIn(Object json, String name, Function<Object, Item> readItem) {
        return ((List<?>) member(json, name)).stream().map(readItem).toList();
    }

    private static Output readOutput(Object json) {
        return new Output(numberIn(json, "amount"), textIn(json, "owner"));
    }

    private static Input readInput(Object json) {
        return new Input(textIn(json, "transaction"), numberIn(json, "index"), textIn(json, "public_key"),
                textIn(json, "signature"));
    }

    private static Transaction readTransaction(Object json) {
        return new Transaction(numberIn(json, "version"), listIn(json, "inputs", Plumbing::readInput),
                listIn(json, "outputs", Plumbing::readOutput), numberIn(json, "lock_height"));
    }

    private static Header readHeader(Object json) {
        return new Header(numberIn(json, "version"), textIn(json, "previous"), textIn(json, "merkle_root"),
                numberIn(json, "time"), numberIn(json, "target"), numberIn(json, "nonce"));
    }

    private static Block readBlock(Object json) {
        return new Block(readHeader(member(json, "header")), listIn(json, "transactions", Plumbing::readTransaction));
    }

    // ---- The lines

    /** The answer to `pay` if the coins are too few. Map.of cannot hold its null. */
    static final Map<String, Object> NO_PAYMENT = Collections.singletonMap("payment", null);

    abstract Map<String, Object> onCompute(Event event);
    abstract Map<String, Object> onStatus(Event event);
    abstract Map<String, Object> onPayment(Event event);
    abstract Map<String, Object> onPay(Event event);
    abstract Map<String, Object> onBlock(Event event);
    abstract Map<String, Object> onMine(Event event);
    abstract Map<String, Object> onConnected(Event event);
    abstract Map<String, Object> onGetBlock(Event event);

    /** A method of the starter throws this, with its name, until you have written it. */
    @SuppressWarnings("serial")
    static final class NotWritten extends RuntimeException {
        NotWritten(String name) { super(name); }
    }

    /** Prints a line to your log. Use it in place of System.out, which is only for answers. */
    static void log(Object... values) {
        System.err.println(String.join(" ", Arrays.stream(values).map(String::valueOf).toList()));
    }

    /**
     * Answers the events of standard input, or those of the file that the program's first argument names. Each `start` makes a
     * new node from private key and genesis block.
     */
    static void run(String[] arguments, BiFunction<byte[], Block, Plumbing> makeNode) {
        System.setOut(new PrintStream(System.out, true, UTF_8)); // Windows would use a code page
        System.setErr(new PrintStream(System.err, true, UTF_8));
        try (var source = arguments.length > 0 ? new FileInputStream(arguments[0]) : System.in) {
            answerAll(new BufferedReader(new InputStreamReader(source, UTF_8)), makeNode);
        } catch (IOException cause) {
            String name = arguments.length > 0 ? arguments[0] : "standard input";
            log("cannot read the events in " + name + "; `bezant lab test --events FILE` saves such a file");
            System.exit(1);
        }
    }

    private static void answerAll(BufferedReader lines, BiFunction<byte[], Block, Plumbing> makeNode) throws IOException {
        Plumbing node = null;
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Event event = new Event(Json.read(line));
            Map<String, Object> answer = new LinkedHashMap<>(Map.of("number", event.number("number")));
            if (event.text("type").equals("start")) {
                node = makeNode.apply(fromHex(event.text("private_key")), event.block("genesis"));
            } else {
                answer.putAll(node.answer(event));
            }
            System.out.print(Json.write(answer) + "\n");
            System.out.flush();
        }
    }

    private Map<String, Object> answer(Event event) {
        String type = event.text("type");
        try {
            return switch (type) {
                case "compute" -> onCompute(event);
                case "status" -> onStatus(event);
                case "payment" -> onPayment(event);
                case "pay" -> onPay(event);
                case "block" -> onBlock(event);
                case "mine" -> onMine(event);
                case "connected" -> onConnected(event);
                case "get_block" -> onGetBlock(event);
                default -> throw new IllegalArgumentException("the event has the unknown type " + type);
            };
        } catch (NotWritten missing) {
            log(missing.getMessage(), "is not written yet");
            return type.equals("compute") ? Collections.singletonMap("value", null) : Map.of();
        }
    }
}
