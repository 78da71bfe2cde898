package io.osmia.shell.internal.gogo;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.osmia.wire.ClientRole;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.felix.gogo.runtime.CommandSessionImpl;
import org.apache.felix.service.command.Process;
import org.jline.terminal.impl.LineDisciplineTerminal;

/** Consoles without a framework around them. */
public final class Consoles {

    /** What a line left behind. */
    public record Result(int code, String out, String err) {}

    private final Path socket;
    private final List<GogoCommands.Command> others = new ArrayList<>();

    public Consoles(Path socket) {
        this.socket = socket;
    }

    /** A command of somebody else, that says it was called and returns its words. */
    public Consoles with(String scope, String name, String role) {
        others.add(new GogoCommands.Command(scope, name, (session, words) -> "called with " + words,
                ClientRole.of(role).orElse(null)));
        return this;
    }

    private Shells shells() {
        return new Shells(this::commands, socket, user -> InProcessChannelBuilder.forName(socket.toString()).build(),
                "node-1", new Histories(socket.resolveSibling("shell")), AuditedUser.LOCAL);
    }

    private List<GogoCommands.Command> commands() {
        Stream<GogoCommands.Command> own = Stream.concat(ShellService.NAMES.stream(), Stream.of("help"))
                .map(name -> new GogoCommands.Command("osmia", name, new TreeCommand(name), ClientRole.VIEWER));
        Stream<GogoCommands.Command> nobodys = ShellService.FOR_NOBODY.stream()
                .map(name -> new GogoCommands.Command("osmia", name, new TreeCommand(name), null));
        Stream<GogoCommands.Command> language = Language.NAMES.stream()
                .map(name -> new GogoCommands.Command(Language.SCOPE, name,
                        (session, words) -> ((CommandSessionImpl) session).invoke(new Language(), name, words),
                        ClientRole.OPERATOR));
        return Stream.of(own, nobodys, language, others.stream()).flatMap(some -> some).toList();
    }

    public Result run(ClientRole role, String line) throws IOException {
        return run(role, line, "");
    }

    public Result run(ClientRole role, String line, String input) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        InputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        int code = shells().run(role, line, in, out, err);
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** What a line prints on a terminal of 80 columns. */
    public String shown(ClientRole role, String line) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        shells().run(role, line, InputStream.nullInputStream(), new SessionOutput(out, () -> 80), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** One command that is interrupted while it prints, and then the line. */
    public Result interrupted(ClientRole role, String line) throws InterruptedException {
        CountDownLatch waits = new CountDownLatch(1);
        others.add(new GogoCommands.Command("test", "wait", (session, words) -> {
            Process.Utils.current().out().println("waits");
            waits.countDown();
            try {
                Thread.sleep(60_000);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                Process.Utils.current().out().println("says it after it was interrupted");
            }
            return null;
        }, role));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        try (Shells.Open open =
                shells().open(role, InputStream.nullInputStream(), out, err)) {
            Thread first = Thread.startVirtualThread(() -> open.console().execute("test:wait"));
            assertThat(waits.await(10, TimeUnit.SECONDS)).isTrue();
            open.console().interrupt();
            assertThat(first.join(Duration.ofSeconds(10))).isTrue();
            int code = open.console().execute(line);
            return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        }
    }

    /** The line, which is interrupted at this moment. */
    public Result interruptedAt(CountDownLatch moment, ClientRole role, String line) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        AtomicInteger code = new AtomicInteger(-1);
        try (Shells.Open open = shells().open(role, InputStream.nullInputStream(), out, err)) {
            Thread runs = Thread.startVirtualThread(() -> code.set(open.console().execute(line)));
            assertThat(moment.await(60, TimeUnit.SECONDS)).isTrue();
            open.console().interrupt();
            assertThat(runs.join(Duration.ofSeconds(60))).isTrue();
        }
        return new Result(code.get(), out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** All that a terminal shows when somebody types the line, Ctrl-C once this is shown, and exit after that. */
    public String interruptedAtTerminal(String shown, ClientRole role, String line) throws Exception {
        Screen screen = new Screen();
        try (PipedOutputStream keys = new PipedOutputStream();
                InputStream typed = new PipedInputStream(keys);
                LineDisciplineTerminal terminal = Terminals.open("dumb", 200, 24, screen)) {
            Thread session = Thread.startVirtualThread(() -> shells().atTerminal(role, terminal, typed));
            type(keys, line + "\r");
            screen.await(shown);
            type(keys, "\u0003");
            screen.await("interrupted\r\nnode-1 osmia"); // the prompt
            type(keys, "exit\r");
            assertThat(session.join(Duration.ofSeconds(60))).isTrue();
        }
        return screen.toString(StandardCharsets.UTF_8);
    }

    /** All that a terminal shows when an operator types the line, then the input once this is shown, and exit at the next prompt. */
    public String answered(String line, String shown, String input) throws Exception {
        Screen screen = new Screen();
        try (PipedOutputStream keys = new PipedOutputStream();
                InputStream typed = new PipedInputStream(keys);
                LineDisciplineTerminal terminal = Terminals.open("dumb", 200, 24, screen)) {
            Thread session = Thread.startVirtualThread(() -> shells().atTerminal(ClientRole.OPERATOR, terminal, typed));
            screen.awaitPrompt();
            type(keys, line + "\r");
            screen.await(shown);
            type(keys, input);
            screen.awaitPrompt();
            type(keys, "exit\r");
            assertThat(session.join(Duration.ofSeconds(60))).isTrue();
        }
        return screen.toString(StandardCharsets.UTF_8);
    }

    /** A session at a terminal in which somebody types these lines, each at a prompt. Returns all that was on the screen. */
    public String typed(ClientRole role, String... lines) throws IOException {
        Screen screen = new Screen();
        try (LineDisciplineTerminal terminal = Terminals.open("ansi", 100, 30, screen)) {
            shells().atTerminal(role, terminal, new Typist(screen, lines));
        }
        return screen.toString(StandardCharsets.UTF_8);
    }

    private static void type(OutputStream keys, String text) throws IOException {
        keys.write(text.getBytes(StandardCharsets.UTF_8));
        keys.flush();
    }

    /** Tells whoever waits for something on it. */
    private static final class Screen extends ByteArrayOutputStream {

        private int seen;

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            notifyAll();
        }

        @Override
        public synchronized void write(int b) {
            super.write(b);
            notifyAll();
        }

        /** Waits for a prompt after that of the last time. */
        synchronized void awaitPrompt() throws InterruptedException {
            await("> ", seen);
            seen = toString(StandardCharsets.UTF_8).length();
        }

        void await(String shown) throws InterruptedException {
            await(shown, 0);
        }

        private synchronized void await(String shown, int from) throws InterruptedException {
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (toString(StandardCharsets.UTF_8).indexOf(shown, from) < 0) {
                long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
                assertThat(left).as(this::toString).isPositive();
                wait(left);
            }
        }
    }

    /** Types when there is a prompt, and then sits there until the session has ended. */
    private static final class Typist extends InputStream {

        private final Screen screen;
        private final Deque<String> lines;

        Typist(Screen screen, String... lines) {
            this.screen = screen;
            this.lines = new ArrayDeque<>(List.of(lines));
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException("whole lines are typed");
        }

        @Override
        public int read(byte[] into, int offset, int length) {
            try {
                screen.awaitPrompt();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return -1;
            }
            byte[] line = (lines.remove() + "\r").getBytes(StandardCharsets.UTF_8);
            System.arraycopy(line, 0, into, offset, line.length);
            return line.length;
        }
    }

    /** What may follow; the last word is the one that is being written, empty after a blank. */
    public List<String> complete(ClientRole role, String... words) {
        List<String> before = List.of(words).subList(0, words.length - 1);
        ByteArrayOutputStream none = new ByteArrayOutputStream();
        try (Shells.Open open = shells().open(role, InputStream.nullInputStream(), none, none)) {
            ObjectNames names = new ObjectNames(open.console().surroundings(System.in, System.out, System.err), socket);
            return new Completion(open.console(), names).after(before, words[words.length - 1]);
        }
    }

    /** Names of the commands that are registered for viewers, and for nobody. */
    public static List<String> forViewers() {
        return ShellService.NAMES;
    }

    public static List<String> forNobody() {
        return ShellService.FOR_NOBODY;
    }
}
