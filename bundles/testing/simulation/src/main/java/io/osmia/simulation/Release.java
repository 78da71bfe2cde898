package io.osmia.simulation;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;

/** One version of a program of the {@link ShopStack}. Its name, such as {@code broken-7}, is spelled out by its digest. */
record Release(Flaw flaw, int number) {
    /** {@link Program} plays the flaws that have its names, and {@link ShopWorkloads} the others. */
    enum Flaw {
        GOOD, MISSING, BROKEN, UNHEALTHY, UNREADY,
        /** It exits after some minutes. A migration fails at its end. */
        FAILING,
        /** It turns unready for good after some minutes. */
        STALLING,
        /** It is healthy, and answers each request with 500. Only for web servers. */
        ERRING,
        /** It reserves more memory than any machine has. */
        OVERSIZED
    }

    static final Release FIRST = new Release(Flaw.GOOD, 0);
    private static final String DIGEST = "sha256:";

    String digest() {
        return DIGEST + HexFormat.of().formatHex("%-32s".formatted(this).getBytes(StandardCharsets.UTF_8));
    }

    /** An image without a digest is its own name. */
    static String name(String image) {
        int digest = image.indexOf(DIGEST);
        return digest < 0 ? image
                : new String(HexFormat.of().parseHex(image, digest + DIGEST.length(), image.length()),
                        StandardCharsets.UTF_8).strip();
    }

    static Release parse(String image) {
        String[] parts = name(image).split("-", 2);
        return new Release(Flaw.valueOf(parts[0].toUpperCase(Locale.ROOT)), Integer.parseInt(parts[1]));
    }

    boolean isGood() {
        return flaw == Flaw.GOOD;
    }

    @Override
    public String toString() {
        return flaw.name().toLowerCase(Locale.ROOT) + "-" + number;
    }
}
