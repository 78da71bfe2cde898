package io.osmia.constraint.expression;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * All addresses between two of the same family.
 *
 * @param first 4 or 16 bytes
 * @param last as many
 */
record AddressRange(byte[] first, byte[] last) {

    private static final Pattern BITS = Pattern.compile("[0-9]{1,3}");

    /** Parses an address, a network ({@code 10.0.0.0/8}) or a range ({@code 10.0.0.5-10.0.0.9}). */
    static AddressRange parse(String text) {
        int slash = text.indexOf('/');
        if (slash >= 0) {
            return network(text, text.substring(0, slash), text.substring(slash + 1));
        }
        int dash = text.indexOf('-');
        byte[] first = required(text, dash < 0 ? text : text.substring(0, dash).strip());
        byte[] last = dash < 0 ? first : required(text, text.substring(dash + 1).strip());
        if (first.length != last.length || Arrays.compareUnsigned(first, last) > 0) {
            throw new IllegalArgumentException("the range '" + text + "' ends before it begins");
        }
        return new AddressRange(first, last);
    }

    private static AddressRange network(String text, String address, String length) {
        byte[] first = required(text, address);
        byte[] last = first.clone();
        int all = first.length * Byte.SIZE;
        if (!BITS.matcher(length).matches() || Integer.parseInt(length) > all) {
            throw invalid(text);
        }
        for (int bit = Integer.parseInt(length); bit < all; bit++) {
            int mask = 0x80 >> bit % Byte.SIZE;
            first[bit / Byte.SIZE] &= (byte) ~mask;
            last[bit / Byte.SIZE] |= (byte) mask;
        }
        return new AddressRange(first, last);
    }

    private static byte[] required(String text, String address) {
        return address(address).orElseThrow(() -> invalid(text));
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException("'" + text + "' is not an address, network or range of addresses");
    }

    /** The bytes of an address; an IPv4 address has 4, even if it is written as IPv6. Does not resolve host names. */
    static Optional<byte[]> address(String text) {
        try {
            InetAddress address = InetAddress.ofLiteral(text);
            // also reads IPv4 addresses with less than four parts
            boolean complete = text.contains(":") || address.getHostAddress().equals(text);
            return complete ? Optional.of(address.getAddress()) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    boolean contains(byte[] address) {
        return address.length == first.length
                && Arrays.compareUnsigned(first, address) <= 0
                && Arrays.compareUnsigned(address, last) <= 0;
    }
}
