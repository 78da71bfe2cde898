package io.osmia.shell.internal.ssh;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** @param lines the output of {@code ssh -G}: the user's configuration for one machine */
record SshSettings(List<String> lines) {

    Optional<String> value(String key) {
        return lines.stream().filter(line -> line.startsWith(key + " ")).map(line -> line.substring(key.length() + 1))
                .filter(value -> !value.equals("none") && !value.equals("0")).findFirst();
    }

    /** Options that bound the wait for a dead machine, where the user has set none. A jump host may wait for a person, who needs longer. */
    List<String> missingTimeouts() {
        List<String> options = new ArrayList<>();
        if (Stream.of("connecttimeout", "proxyjump", "proxycommand").allMatch(key -> value(key).isEmpty())) {
            options.add("-oConnectTimeout=10");
        }
        if (value("serveraliveinterval").isEmpty()) {
            options.add("-oServerAliveInterval=10");
        }
        return options;
    }
}
