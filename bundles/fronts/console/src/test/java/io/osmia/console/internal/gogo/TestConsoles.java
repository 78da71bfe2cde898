package io.osmia.console.internal.gogo;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.osmia.shell.EmbeddedShell;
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
import org.apache.felix.service.command.Function;
import org.apache.felix.service.command.Process;
import org.jline.terminal.impl.LineDisciplineTerminal;

/** Runs consoles without an OSGi framework. */
final class TestConsoles {

    /** Exit code and output of a command line. */
    record Result(int code, String out, String err) {}

    private final Path socket;
    private final List<GogoCommands.Command> others = new ArrayList<>();

    TestConsoles(Path socket) {
        this.socket = socket;
    }

    /** Adds a Gogo command of another bundle, which returns "called with" and its arguments. */
    TestConsoles with(String scope, String name, String role) {
        others.add(new GogoCommands.Command(scope, name, (session, words) -> "called with " + words,
                ClientRole.of(role).orElse(null)));
        return this;
    }

    TestConsoles with(String name, Function body) {
        others.add(new GogoCommands.Command("test", name, body, ClientRole.OPERATOR));
        return this;
    }

    private Consoles consoles() {
        return new Consoles(this::commands, socket, user -> channel(),
                record -> {}, "node-1", new Histories(socket.resolveSibling("shell")), socket.getParent());
    }

    /** Calls have no deadline here: a busy machine exceeds the two seconds of a completion. */
    private ManagedChannel channel() {
        return InProcessChannelBuilder.forName(socket.toString()).intercept(new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                return next.newCall(method, options.withDeadline(null));
            }
        }).build();
    }

    private static ConsoleUser user(ClientRole role) {
        return new ConsoleUser("anna", role, "test", "", List.of());
    }

    private List<GogoCommands.Command> commands() {
        Stream<GogoCommands.Command> own = EmbeddedShell.commands().entrySet().stream()
                .map(command -> new GogoCommands.Command("osmia", command.getKey(), new OsmiaCommand(command.getKey()),
                        command.getValue() ? ClientRole.VIEWER : null));
        return Stream.of(own, LanguageCommands.ALL.stream(), others.stream()).flatMap(some -> some).toList();
    }

    Result run(ClientRole role, String line) throws IOException {
        return run(role, line, "");
    }

    Result run(ClientRole role, String line, String input) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        InputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        int code = consoles().run(user(role), line, in, out, err);
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** The output of a command line on a terminal of 80 columns. */
    String shown(ClientRole role, String line) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        consoles().run(user(role), line, InputStream.nullInputStream(), new ScreenOutput(out, () -> 80), out);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Interrupts a command that is printing, then runs the given command line. */
    Result interrupted(ClientRole role, String line) throws InterruptedException {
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
        try (Console console =
                consoles().open(user(role), InputStream.nullInputStream(), out, err)) {
            Thread first = Thread.startVirtualThread(() -> console.execute("test:wait"));
            assertThat(waits.await(60, TimeUnit.SECONDS)).isTrue();
            console.interrupt();
            assertThat(first.join(Duration.ofSeconds(60))).isTrue();
            console.execute(line);
            int code = console.lastCode();
            return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
        }
    }

    /** Runs the command line, and interrupts it when the latch opens. */
    Result interruptedAt(CountDownLatch moment, ClientRole role, String line) throws InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        AtomicInteger code = new AtomicInteger(-1);
        try (Console console = consoles().open(user(role), InputStream.nullInputStream(), out, err)) {
            Thread runs = Thread.startVirtualThread(() -> {
                console.execute(line);
                code.set(console.lastCode());
            });
            assertThat(moment.await(60, TimeUnit.SECONDS)).isTrue();
            console.interrupt();
            assertThat(runs.join(Duration.ofSeconds(60))).isTrue();
        }
        return new Result(code.get(), out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /**
     * Types the line, Ctrl-C once the text {@code shown} appears, and then exit. Returns the terminal's whole output.
     */
    String interruptedAtTerminal(String shown, ClientRole role, String line) throws Exception {
        Screen screen = new Screen();
        try (PipedOutputStream keys = new PipedOutputStream();
                InputStream typed = new PipedInputStream(keys);
                LineDisciplineTerminal terminal = RemoteTerminals.open("dumb", 200, 24, screen)) {
            Thread session = Thread.startVirtualThread(() -> consoles().atTerminal(user(role), terminal, typed));
            type(keys, line + "\r");
            screen.await(shown);
            type(keys, "\u0003");
            screen.await("interrupted\r\nnode-1 osmia"); // the prompt
            type(keys, "exit\r");
            assertThat(session.join(Duration.ofSeconds(60))).isTrue();
        }
        return screen.toString(StandardCharsets.UTF_8);
    }

    /**
     * Types the line as an operator, the input once the text {@code shown} appears, and exit at the next prompt.
     * Returns the terminal's whole output.
     */
    String answered(String line, String shown, String input) throws Exception {
        Screen screen = new Screen();
        try (PipedOutputStream keys = new PipedOutputStream();
                InputStream typed = new PipedInputStream(keys);
                LineDisciplineTerminal terminal = RemoteTerminals.open("dumb", 200, 24, screen)) {
            Thread session =
                    Thread.startVirtualThread(() -> consoles().atTerminal(user(ClientRole.OPERATOR), terminal, typed));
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

    /** Types each line at a prompt of one terminal session. Returns the terminal's whole output. */
    String typed(ClientRole role, String... lines) throws IOException {
        Screen screen = new Screen();
        try (LineDisciplineTerminal terminal = RemoteTerminals.open("ansi", 100, 30, screen)) {
            consoles().atTerminal(user(role), terminal, new Typist(screen, lines));
        }
        return screen.toString(StandardCharsets.UTF_8);
    }

    private static void type(OutputStream keys, String text) throws IOException {
        keys.write(text.getBytes(StandardCharsets.UTF_8));
        keys.flush();
    }

    /** Terminal output in which a test can wait for a text. */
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

        /** Waits for a prompt that is newer than the last awaited prompt. */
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

    /** Terminal input that types one line at each prompt, and then blocks until the session has ended. */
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

    /** The completions of the last word, which is empty after a space. */
    List<String> complete(ClientRole role, String... words) {
        List<String> before = List.of(words).subList(0, words.length - 1);
        ByteArrayOutputStream none = new ByteArrayOutputStream();
        try (Console console = consoles().open(user(role), InputStream.nullInputStream(), none, none)) {
            return new LineCompletion(console).after(before, words[words.length - 1]);
        }
    }
}
