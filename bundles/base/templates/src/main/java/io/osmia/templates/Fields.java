package io.osmia.templates;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A value with a fixed set of fields; using another field is an error.
 *
 * @param byName the fields in order; each value is a string, a map of strings, or another such value
 */
public record Fields(Map<String, Object> byName) {

    public Fields {
        byName = Collections.unmodifiableMap(new LinkedHashMap<>(byName));
    }
}
