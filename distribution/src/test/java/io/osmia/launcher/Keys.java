package io.osmia.launcher;

import java.util.Map;
import java.util.stream.Collectors;

/** The values of a command line by the configuration keys that its flags set. */
final class Keys {

    private Keys() {}

    static Map<String, String> of(NodeCommandLine line) {
        return line.values().entrySet().stream()
                .collect(Collectors.toMap(given -> given.getKey().key(), Map.Entry::getValue));
    }
}
