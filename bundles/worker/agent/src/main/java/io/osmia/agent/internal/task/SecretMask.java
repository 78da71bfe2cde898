package io.osmia.agent.internal.task;

import com.google.protobuf.ByteString;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskExit;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.Task;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Hides the values of one task's secrets in the texts that the node reports and logs. Thread-safe. */
final class SecretMask {

    private static final String HIDDEN = "[secret]";

    /** Shorter values would match exit codes and parts of words. */
    private static final int SHORTEST = 4;

    /** Programs print these parts of a secret alone: a line, the value of a key, and the password of a URL. */
    private static final List<Pattern> PARTS = Stream
            .of("(?m)^(.{8,})$", "(?m)^[^=:\\n]*[=:][ \\t\"']*+(.{5,}[^\\s\"',;])",
                    "\"\\s*:\\s*\"([^\"]{6,})\"", "://[^:/@\\s]*:([^@\\s]{1,512}+)@",
                    "(?i)(?:password|pwd|token)=([^\\s;&]+)")
            .map(Pattern::compile).toList();

    /** Executors put the output of a health check on one line, and end it with three dots where they cut it. */
    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Cc}]+");
    private static final String CUT = "...";

    private final PayloadCache payloads;

    /** Also former values, because a process may keep using them. */
    private final Set<ByteString> values = new HashSet<>();
    private boolean complete;

    SecretMask(PayloadCache payloads) {
        this.payloads = payloads;
    }

    synchronized String hide(Task task, String text) {
        learn(task);
        int output = text.indexOf(TaskExit.UNHEALTHY);
        // After its restart, the node has no values until a manager sends them, and never the former ones of a renewed secret.
        String shown = complete || output < 0 ? text : text.substring(0, output + TaskExit.UNHEALTHY.length());
        return shown.isEmpty() ? shown : hide(shown, values.stream().map(ByteString::toStringUtf8));
    }

    private void learn(Task task) {
        try {
            boolean fixed = true;
            for (SecretReference secret : TaskMapping.container(task).getSecretsList()) {
                values.add(payloads.value(secret, task.getId()));
                fixed &= !payloads.isRenewable(secret, task.getId());
            }
            complete = fixed;
        } catch (ExecutorException unknown) {
            // The values of earlier calls stay.
        }
    }

    static String hide(String text, Stream<String> secrets) {
        BitSet hidden = new BitSet();
        secrets.flatMap(SecretMask::forms).forEach(form -> mark(text, form, hidden));
        StringBuilder shown = new StringBuilder();
        int done = 0;
        for (int from = hidden.nextSetBit(0); from >= 0; from = hidden.nextSetBit(done)) {
            shown.append(text, done, from).append(HIDDEN);
            done = hidden.nextClearBit(from);
        }
        return shown.append(text, done, text.length()).toString();
    }

    private static Stream<String> forms(String secret) {
        return Stream
                .concat(Stream.of(secret),
                        PARTS.stream().flatMap(part -> part.matcher(secret).results()).map(found -> found.group(1)))
                .map(String::strip)
                .flatMap(part -> Stream.of(part, SPACE.matcher(part).replaceAll(" "),
                        URLEncoder.encode(part, StandardCharsets.UTF_8)))
                .filter(form -> form.length() >= SHORTEST);
    }

    private static void mark(String text, String form, BitSet hidden) {
        String start = form.substring(0, SHORTEST);
        int cut = text.lastIndexOf(CUT);
        for (int at = text.indexOf(start); at >= 0; at = text.indexOf(start, at + 1)) {
            if (text.startsWith(form, at)) {
                hidden.set(at, at + form.length());
            } else if (at < cut && text.regionMatches(at, form, 0, cut - at)) {
                hidden.set(at, cut);
            }
        }
    }
}
