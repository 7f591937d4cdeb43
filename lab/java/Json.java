// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Reads and writes the lab's JSON, whose numbers are all integers. Plumbing calls it for you. */
final class Json {
    private final String text;
    private int position = 0;

    private Json(String text) {
        this.text = text;
    }

    /** Returns a Map, List, String, Long, Boolean or null. Throws IllegalArgumentException if the text is malformed. */
    static Object read(String text) {
        Json reader = new Json(text);
        Object value = reader.readValue();
        reader.skipSpace();
        if (reader.position < text.length()) throw reader.expected("the end");
        return value;
    }

    /** Returns the value as one line of ASCII. A record becomes an object, in which lockHeight is named lock_height. */
    static String write(Object value) {
        if (value == null || value instanceof Boolean || value instanceof Integer || value instanceof Long
                || value instanceof BigInteger) {
            return String.valueOf(value);
        }
        if (value instanceof String string) return quote(string);
        if (value instanceof Record record) return write(membersOf(record));
        if (value instanceof Collection<?> items) {
            StringJoiner list = new StringJoiner(",", "[", "]");
            for (Object item : items) list.add(write(item));
            return list.toString();
        }
        if (value instanceof Map<?, ?> members) {
            StringJoiner object = new StringJoiner(",", "{", "}");
            members.forEach((name, member) -> object.add(quote((String) name) + ":" + write(member)));
            return object.toString();
        }
        throw new IllegalArgumentException("an answer cannot hold a " + value.getClass().getSimpleName()
                + "; use long for a number, toHex for bytes, and List for an array");
    }

    private static Map<String, Object> membersOf(Record record) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (RecordComponent each : record.getClass().getRecordComponents()) {
            String name = each.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
            try {
                members.put(name, each.getAccessor().invoke(record));
            } catch (ReflectiveOperationException cause) {
                throw new IllegalArgumentException("cannot read " + each.getName() + " of " + record, cause);
            }
        }
        return members;
    }

    private static String quote(String string) {
        StringBuilder quoted = new StringBuilder("\"");
        for (char each : string.toCharArray()) {
            if (each >= ' ' && each <= '~' && each != '"' && each != '\\') quoted.append(each);
            else quoted.append("\\u").append(HexFormat.of().toHexDigits(each));
        }
        return quoted.append('"').toString();
    }

    private Object readValue() {
        if (take("{")) return readObject();
        if (take("[")) return readList();
        if (take("\"")) return readString();
        if (take("true")) return true;
        if (take("false")) return false;
        if (take("null")) return null;
        int start = position;
        while (isAtOneOf("-0123456789")) position++;
        if (position == start) throw expected("a value");
        return Long.valueOf(text.substring(start, position));
    }

    private Map<String, Object> readObject() {
        Map<String, Object> members = new LinkedHashMap<>();
        while (!take("}")) {
            if (!members.isEmpty()) require(",");
            require("\"");
            String name = readString();
            require(":");
            members.put(name, readValue());
        }
        return members;
    }

    private List<Object> readList() {
        List<Object> items = new ArrayList<>();
        while (!take("]")) {
            if (!items.isEmpty()) require(",");
            items.add(readValue());
        }
        return items;
    }

    private String readString() {
        StringBuilder string = new StringBuilder();
        for (char each = next(); each != '"'; each = next()) string.append(each == '\\' ? readEscape() : each);
        return string.toString();
    }

    private char readEscape() {
        char letter = next();
        if (letter == 'u') return (char) HexFormat.fromHexDigits("" + next() + next() + next() + next());
        int index = "\"\\/bfnrt".indexOf(letter);
        if (index < 0) throw expected("an escape");
        return "\"\\/\b\f\n\r\t".charAt(index);
    }

    private char next() {
        if (position == text.length()) throw expected("the rest of a string");
        return text.charAt(position++);
    }

    /** Skips the word if it comes next, and returns whether it does. */
    private boolean take(String word) {
        skipSpace();
        if (!text.startsWith(word, position)) return false;
        position += word.length();
        return true;
    }

    private void require(String word) {
        if (!take(word)) throw expected(word);
    }

    private void skipSpace() {
        while (isAtOneOf(" \t\r\n")) position++;
    }

    private boolean isAtOneOf(String characters) {
        return position < text.length() && characters.indexOf(text.charAt(position)) >= 0;
    }

    private IllegalArgumentException expected(String what) {
        return new IllegalArgumentException("the line is not JSON: expected " + what + " at character " + (position + 1));
    }
}
