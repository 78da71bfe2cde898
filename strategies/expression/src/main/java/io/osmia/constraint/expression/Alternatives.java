package io.osmia.constraint.expression;

import java.util.Arrays;
import java.util.List;

/** Parses the list of values after {@code in}. */
final class Alternatives {

    private Alternatives() {}

    static List<String> of(String list) {
        List<String> alternatives =
                Arrays.stream(list.split("\\|", -1)).map(String::strip).toList();
        if (alternatives.contains("")) {
            throw new IllegalArgumentException("the list (" + list + ") has an empty element");
        }
        return alternatives;
    }
}
