package io.osmia.model;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A range of IPv4 addresses in the form ADDRESS/BITS, e.g. {@code 10.0.1.0/24}. Addresses are numbers from 0 to 2^32-1.
 *
 * @param base the first address
 * @param bits the prefix length, 0 to 32
 */
public record Subnet(long base, int bits) {

    private static final int LENGTH = 32;
    private static final int PARTS = 4;
    private static final int PART_BITS = 8;
    private static final long PART = 0xFF;

    public Subnet {
        if (bits < 0 || bits > LENGTH || base < 0 || base % (1L << (LENGTH - bits)) != 0 || base >> LENGTH != 0) {
            throw new IllegalArgumentException(base + "/" + bits + " is no subnet");
        }
    }

    /** Parses a subnet; empty when the text is invalid or has host bits set. */
    public static Optional<Subnet> parse(String text) {
        return around(text).filter(subnet -> subnet.base == address(text).orElse(-1));
    }

    /** The subnet to which an address in the form ADDRESS/BITS belongs; empty when the text is something else. */
    public static Optional<Subnet> around(String text) {
        int slash = text.indexOf('/');
        OptionalLong address = address(text);
        OptionalLong bits = slash < 0 ? OptionalLong.empty() : number(text.substring(slash + 1), LENGTH);
        if (address.isEmpty() || bits.isEmpty()) {
            return Optional.empty();
        }
        int shared = (int) bits.getAsLong();
        long size = 1L << (LENGTH - shared);
        return Optional.of(new Subnet(address.getAsLong() / size * size, shared));
    }

    /** The subnet of a machine with this address, assuming the usual prefix length. */
    public static Optional<Subnet> ofMachine(String address) {
        return around(withoutBits(address) + "/24");
    }

    /** Parses an address with or without a prefix length; empty when it is invalid. */
    public static OptionalLong address(String text) {
        String[] parts = withoutBits(text).split("\\.", -1);
        if (parts.length != PARTS) {
            return OptionalLong.empty();
        }
        long address = 0;
        for (String part : parts) {
            OptionalLong number = number(part, PART);
            if (number.isEmpty()) {
                return number;
            }
            address = address << PART_BITS | number.getAsLong();
        }
        return OptionalLong.of(address);
    }

    /** Removes the prefix length from an address, if it has one. */
    public static String withoutBits(String address) {
        int slash = address.indexOf('/');
        return slash < 0 ? address : address.substring(0, slash);
    }

    /** Leading zeros are refused: some programs read such numbers as octal. */
    private static OptionalLong number(String digits, long most) {
        boolean plain = !digits.isEmpty()
                && digits.length() <= 3
                && digits.chars().allMatch(c -> c >= '0' && c <= '9')
                && (digits.length() == 1 || digits.charAt(0) != '0');
        long number = plain ? Long.parseLong(digits) : -1;
        return number >= 0 && number <= most ? OptionalLong.of(number) : OptionalLong.empty();
    }

    public static String text(long address) {
        return (address >> 24 & PART) + "." + (address >> 16 & PART) + "." + (address >> 8 & PART) + "."
                + (address & PART);
    }

    /** Number of addresses. */
    public long size() {
        return 1L << (LENGTH - bits);
    }

    public long last() {
        return base + size() - 1;
    }

    public boolean contains(long address) {
        return address >= base && address <= last();
    }

    public boolean contains(Subnet other) {
        return other.bits >= bits && contains(other.base);
    }

    public boolean overlaps(Subnet other) {
        return contains(other.base) || other.contains(base);
    }

    /** A range with a fixed purpose that overlaps this subnet: this network, loopback, link-local, multicast and above. */
    public Optional<Subnet> reserved() {
        return Stream.of("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")
                .flatMap(range -> parse(range).stream())
                .filter(this::overlaps)
                .findFirst();
    }

    /** Whether the text is an IPv4 address outside the reserved, private and carrier-grade NAT ranges. */
    public static boolean isPublic(String address) {
        return parse(address + "/32").orElse(null) instanceof Subnet host && host.reserved().isEmpty()
                && Stream.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10")
                        .flatMap(range -> parse(range).stream()).noneMatch(host::overlaps);
    }

    /** The first address for an interface. The network address is skipped if the subnet has more than two addresses. */
    public long firstHost() {
        return size() > 2 ? base + 1 : base;
    }

    /** The last address for an interface, before the broadcast address. */
    public long lastHost() {
        return size() > 2 ? last() - 1 : last();
    }

    /** Formats an address with this subnet's prefix length, as in {@code 10.0.1.5/24}. */
    public String with(long address) {
        return text(address) + "/" + bits;
    }

    @Override
    public String toString() {
        return with(base);
    }
}
