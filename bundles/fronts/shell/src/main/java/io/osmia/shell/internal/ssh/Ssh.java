package io.osmia.shell.internal.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.common.base.Suppliers;
import io.osmia.api.program.Program;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.HostPort;
import io.osmia.text.QuotedWords;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts {@code ssh} for one machine, with the user's configuration, keys and known hosts. Thread-safe. */
public final class Ssh implements AutoCloseable {

    /** These override only the settings that are meant for interactive logins. */
    private static final List<String> OPTIONS =
            List.of("-T", "-x", "-oRemoteCommand=none", "-oClearAllForwardings=yes");
    /** The only text that the login shell reads. It means the same in sh, csh and fish; the script follows on standard input. */
    private static final String READ_SCRIPT = "exec sh -c 'read -r code && eval \"$(echo \"$code\" | base64 -d)\"'";

    private final SshTarget target;
    private final Map<String, String> environment;
    private final @Nullable PrivateSocket master;
    private final Supplier<SshSettings> settings = Suppliers.memoize(this::readSettings);

    Ssh(SshTarget target, Map<String, String> environment) {
        this(target, environment, null);
    }

    private Ssh(SshTarget target, Map<String, String> environment, @Nullable PrivateSocket master) {
        this.target = target;
        this.environment = environment;
        this.master = master;
    }

    /** For many commands. They share one connection, so a password is asked once, and a firewall's rate limit is not reached. */
    public static Ssh shared(SshTarget target, Map<String, String> environment) {
        return new Ssh(target, environment, PrivateSocket.create());
    }

    public SshTarget target() {
        return target;
    }

    /** Starts a script of this package as the login's user. The caller writes its input. */
    RemoteProcess start(String script, List<String> arguments) {
        RemoteProcess process = new RemoteProcess(target, program(List.of(), READ_SCRIPT));
        String code =
                "set -- " + arguments.stream().map(QuotedWords::quote).collect(Collectors.joining(" ")) + "\n"
                        + text(script);
        process.send(new ByteArrayInputStream(
                (Base64.getEncoder().encodeToString(code.getBytes(UTF_8)) + "\n").getBytes(UTF_8)));
        return process;
    }

    /** Runs a script of this package as root, and returns its output. */
    public String run(String script, String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        run(InputStream.nullInputStream(), output, script, arguments);
        return output.toString(UTF_8).strip();
    }

    /** @throws Failure with the errors of the script or of ssh */
    public void run(InputStream input, OutputStream output, String script, String... arguments) {
        try (RemoteProcess process =
                start("as-root", Stream.concat(Stream.of(text(script), script), Stream.of(arguments)).toList())) {
            process.awaitLine("osmia-begins");
            process.finish(input, output);
        }
    }

    /** Connects a local client with a port as the machine sees it. Returns when either side has closed. */
    public void forward(SocketChannel client, HostPort port) {
        try (RemoteProcess process = new RemoteProcess(target, program(List.of("-W", port.toString())))) {
            process.finish(Channels.newInputStream(client), Channels.newOutputStream(client));
        } catch (Failure e) {
            if (e.exitCode() == ExitCode.UNREACHABLE) { // otherwise the client has left in the middle of an answer
                throw e;
            }
        }
    }

    /** The name or address to which the user's configuration leads. */
    public String hostName() {
        return settings.get().value("hostname").orElse(target.host());
    }

    private SshSettings readSettings() {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try (RemoteProcess process = new RemoteProcess(target, ssh(List.of("-G"), List.of()))) {
            process.finish(InputStream.nullInputStream(), output);
        }
        return new SshSettings(output.toString(UTF_8).lines().toList());
    }

    private Program program(List<String> options, String... command) {
        return ssh(Stream.concat(settings.get().missingTimeouts().stream(), options.stream()).toList(),
                List.of(command));
    }

    private Program ssh(List<String> options, List<String> command) {
        List<String> sharing = master == null ? List.of()
                : List.of("-oControlMaster=auto", "-oControlPersist=10m", "-S", master.path().toString());
        return Program.of(Stream.of(List.of("ssh"), OPTIONS, sharing, options, target.arguments(), command)
                .flatMap(List::stream).toList())
                .environment(environment);
    }

    private static String text(String script) {
        try (InputStream in = Objects.requireNonNull(Ssh.class.getResourceAsStream(script + ".sh"), script)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (master != null) {
            try {
                ssh(List.of("-O", "exit"), List.of()).runUninterruptibly(Duration.ofSeconds(5));
            } catch (IOException withoutSsh) {
                // No connection was opened either.
            }
            master.close();
        }
    }
}
