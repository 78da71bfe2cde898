package io.osmia.shell.internal.ssh;

import io.osmia.shell.internal.command.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A login on a machine. Empty parts are left to the user's SSH configuration.
 *
 * @param host an IPv6 address is in brackets
 * @param socket the path of the control socket; empty for the usual one
 */
public record SshTarget(String user, String host, String port, String socket) {

    /** No part can pass for an option of ssh, or for code in a ProxyCommand. */
    private static final Pattern FORM = Pattern.compile(
            "(?:ssh://)?(?:(\\w[\\w.@+-]*)@)?(\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?(?:/|(/[^,\\p{Cc}]+))?");

    public static SshTarget parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            // The text may have a password.
            throw Failure.usage("'" + text.replaceFirst(":(?!//).*@", ":***@")
                    + "' is not an SSH login; write ssh://[USER@]MACHINE[:PORT],"
                    + " with an IPv6 address in brackets");
        }
        IntFunction<String> part = number -> Objects.requireNonNullElse(parts.group(number), "");
        return new SshTarget(part.apply(1), part.apply(2), part.apply(3), part.apply(4));
    }

    public String url() {
        return "ssh://" + this + socket;
    }

    List<String> arguments() {
        List<String> words = new ArrayList<>();
        if (!user.isEmpty()) {
            words.addAll(List.of("-l", user));
        }
        if (!port.isEmpty()) {
            words.addAll(List.of("-p", port));
        }
        words.addAll(List.of("--", host.replaceAll("[\\[\\]]", "")));
        return words;
    }

    @Override
    public String toString() {
        return (user.isEmpty() ? "" : user + "@") + host + (port.isEmpty() ? "" : ":" + port);
    }
}
