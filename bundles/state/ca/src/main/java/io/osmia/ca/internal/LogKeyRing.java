package io.osmia.ca.internal;

import io.osmia.ca.CaException;
import io.osmia.roles.LogKeys;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The cluster's log keys as headers of the key file. Immutable. */
record LogKeyRing(int current, Map<Integer, byte[]> keys) {

    static final String PREFIX = "osmia-log-key-";
    static final LogKeyRing EMPTY = new LogKeyRing(LogKeys.NOT_SEALED, Map.of());

    private static final String CURRENT = PREFIX + "current";

    LogKeyRing {
        keys = Map.copyOf(keys);
    }

    LogKeyRing with(int version, byte[] key) {
        byte[] held = keys.get(version);
        if (held != null) {
            if (!Arrays.equals(held, key)) {
                throw new CaException("this manager holds another log key with version " + version);
            }
            return this;
        }
        Map<Integer, byte[]> more = new TreeMap<>(keys);
        more.put(version, key.clone());
        return new LogKeyRing(current, more);
    }

    LogKeyRing using(int version) {
        if (!keys.containsKey(version)) {
            throw new IllegalArgumentException("no log key with version " + version + " is held");
        }
        return version == current ? this : new LogKeyRing(version, keys);
    }

    LogKeyRing without(int version) {
        if (version == current || !keys.containsKey(version)) {
            return this;
        }
        Map<Integer, byte[]> fewer = new TreeMap<>(keys);
        fewer.remove(version);
        return new LogKeyRing(current, fewer);
    }

    Map<String, String> headers(Optional<byte[]> kek) {
        Map<String, String> headers = new LinkedHashMap<>();
        if (keys.isEmpty()) {
            return headers;
        }
        headers.put(CURRENT, Integer.toString(current));
        new TreeMap<>(keys)
                .forEach((version, key) -> headers.put(PREFIX + version, KeyHeader.encode(PREFIX + version, key, kek)));
        return headers;
    }

    /**
     * @throws CaException when a header is damaged or wrapped with another key
     */
    static LogKeyRing parse(Map<String, String> headers, Optional<byte[]> kek) {
        int current = LogKeys.NOT_SEALED;
        Map<Integer, byte[]> keys = new TreeMap<>();
        for (Map.Entry<String, String> header : headers.entrySet()) {
            String name = header.getKey();
            if (name.equals(CURRENT)) {
                current = number(name, header.getValue());
            } else if (name.startsWith(PREFIX)) {
                int version = number(name, name.substring(PREFIX.length()));
                keys.put(version, KeyHeader.parse(name, header.getValue(), kek));
            }
        }
        if (current != LogKeys.NOT_SEALED && !keys.containsKey(current)) {
            throw new CaException("log key " + current + " is in use and not there");
        }
        return new LogKeyRing(current, keys);
    }

    private static int number(String name, String digits) {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw new CaException(name + " has no number in it", e);
        }
    }
}
