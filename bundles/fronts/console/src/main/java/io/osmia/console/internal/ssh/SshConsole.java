package io.osmia.console.internal.ssh;

import io.osmia.console.internal.gogo.ConsoleUser;
import io.osmia.console.internal.gogo.Consoles;
import io.osmia.console.internal.gogo.RemoteTerminals;
import io.osmia.shell.process.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Objects;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.Signal;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a console on an SSH channel: one line, or an interactive session if the client has requested a terminal. */
final class SshConsole implements Command {

    private static final Logger LOG = LoggerFactory.getLogger(SshConsole.class);

    private final Consoles consoles;
    private final ConsoleUser user;
    private final String line;
    private @Nullable InputStream in;
    private @Nullable OutputStream out;
    private @Nullable OutputStream err;
    private @Nullable ExitCallback end;
    private @Nullable Thread runner;

    /** @param line empty for a session */
    SshConsole(Consoles consoles, ConsoleUser user, String line) {
        this.consoles = consoles;
        this.user = user;
        this.line = line;
    }

    @Override
    public void setInputStream(InputStream stream) {
        in = stream;
    }

    @Override
    public void setOutputStream(OutputStream stream) {
        out = stream;
    }

    @Override
    public void setErrorStream(OutputStream stream) {
        err = stream;
    }

    @Override
    public void setExitCallback(ExitCallback callback) {
        end = callback;
    }

    @Override
    public void start(ChannelSession channel, Environment environment) {
        runner = Thread.ofVirtual().name("shell-ssh").start(() -> run(environment));
    }

    private void run(Environment environment) {
        int code = ExitCode.REFUSED;
        try {
            boolean atTerminal = environment.getEnv().containsKey(Environment.ENV_TERM);
            code = atTerminal && line.isEmpty() ? runAtTerminal(environment)
                    : consoles.run(user, line, input(),
                            atTerminal ? Consoles.screen(output(), columns(environment.getEnv())) : output(),
                            Objects.requireNonNull(err));
        } catch (IOException e) {
            LOG.debug("ssh: the client has disconnected: {}", e.toString());
        } catch (RuntimeException e) {
            LOG.error("ssh: a session failed", e);
        }
        Objects.requireNonNull(end).onExit(code);
    }

    private int runAtTerminal(Environment environment) throws IOException {
        Map<String, String> given = environment.getEnv();
        try (LineDisciplineTerminal terminal = RemoteTerminals.open(
                given.getOrDefault(Environment.ENV_TERM, ""), columns(given), rows(given), output())) {
            environment.addSignalListener(
                    (channel, signal) -> RemoteTerminals.resize(terminal, columns(given), rows(given)), Signal.WINCH);
            return consoles.atTerminal(user, terminal, input());
        }
    }

    private InputStream input() {
        return Objects.requireNonNull(in);
    }

    private OutputStream output() {
        return Objects.requireNonNull(out);
    }

    private static int columns(Map<String, String> environment) {
        return number(environment.get(Environment.ENV_COLUMNS));
    }

    private static int rows(Map<String, String> environment) {
        return number(environment.get(Environment.ENV_LINES));
    }

    /** Parses a terminal dimension from the client; 0 if it is missing or not a number. */
    private static int number(@Nullable String text) {
        try {
            return text == null ? 0 : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    @Override
    public void destroy(ChannelSession channel) {
        Thread running = runner;
        if (running != null) {
            running.interrupt();
        }
    }
}
