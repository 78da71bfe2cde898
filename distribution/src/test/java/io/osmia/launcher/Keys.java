package io.osmia.launcher;

import io.osmia.embed.flags.UsageException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The values of a command line by the configuration keys that its flags set. */
final class Keys {

    private Keys() {}

    static NodeCommandLine parse(List<String> args, Map<String, String> env) throws UsageException {
        return NodeCommandLine.read(args).complete(env, false);
    }

    static Map<String, String> of(NodeCommandLine line) {
        return line.values().entrySet().stream()
                .collect(Collectors.toMap(given -> given.getKey().property(), Map.Entry::getValue));
    }
}
