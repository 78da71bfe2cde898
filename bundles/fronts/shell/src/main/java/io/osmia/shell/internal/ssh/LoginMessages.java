package io.osmia.shell.internal.ssh;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The last lines that ssh and the login have printed. While a login takes long they are shown, since one may have a link to open. Thread-safe. */
final class LoginMessages {

    private static final int KEPT_LINES = 40;
    private static final int LINES_OF_A_MESSAGE = 6;

    private final Consumer<String> person;
    // the following are guarded by this
    private final Deque<String> lines = new ArrayDeque<>();
    private boolean shown;
    private boolean ended;

    LoginMessages(Consumer<String> person) {
        this.person = person;
    }

    synchronized void add(String line) {
        if (line.isBlank()) {
            return;
        }
        lines.add(line.strip());
        if (lines.size() > KEPT_LINES) {
            lines.removeFirst();
        }
        if (shown && !ended) {
            person.accept(line.strip());
        }
    }

    synchronized void loginIsSlow() {
        if (!ended) {
            shown = true;
            lines.forEach(person);
        }
    }

    synchronized void endLogin() {
        ended = true;
    }

    /** Empty if there are none. */
    synchronized String last() {
        return lines.stream().skip(Math.max(0, lines.size() - LINES_OF_A_MESSAGE)).collect(Collectors.joining(" "));
    }
}
