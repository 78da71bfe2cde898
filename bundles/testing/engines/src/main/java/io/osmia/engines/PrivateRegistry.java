package io.osmia.engines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** Debian's {@code docker-registry} on a loopback address, for the user {@link #USER}. Not thread-safe. */
public final class PrivateRegistry implements AutoCloseable {

    public static final String USER = "anna";
    public static final String PASSWORD = "first";
    public static final String NEXT_PASSWORD = "second";

    /** The registry takes passwords as bcrypt only. */
    private static final Map<String, String> HASHES = Map.of(
            PASSWORD, "$2b$04$abcdefghijklmnopqrstuuvybHXQqehXl2NdtAhT6BAmwe6EZ8HOi",
            NEXT_PASSWORD, "$2b$04$abcdefghijklmnopqrstuu0m4FNu/b0Ul0dVXpD5yXn5kdSneXCgS");

    private static final Pattern LISTENING = Pattern.compile("listening on (127\\.0\\.0\\.1:[0-9]+)");

    private final Path dir;
    private final String auth;
    private final String tls;
    private final List<Process> processes = new ArrayList<>();
    private String address = "127.0.0.1:0";

    private PrivateRegistry(Path dir, String auth, String tls) throws IOException {
        Wanted.command("docker-registry", "docker-registry");
        this.dir = Files.createDirectories(dir);
        this.auth = auth;
        this.tls = tls;
        password(PASSWORD, Instant.EPOCH);
        serve(List.of());
    }

    /** A registry without TLS that demands {@link #PASSWORD}. */
    public static PrivateRegistry withPassword(Path dir) throws IOException {
        return new PrivateRegistry(dir, passwordAuth(dir), "{}");
    }

    /** The same with TLS. */
    public static PrivateRegistry withTls(Path dir, Path certificate, Path key) throws IOException {
        return new PrivateRegistry(dir, passwordAuth(dir),
                "{certificate: '%s', key: '%s'}".formatted(certificate, key));
    }

    /** A registry that demands tokens of the issuer {@code test} for the service {@code registry}. */
    public static PrivateRegistry withTokens(Path dir, String realm, Path issuerCertificate) throws IOException {
        return new PrivateRegistry(
                dir,
                "token: {realm: '%s', service: registry, issuer: test, rootcertbundle: '%s'}"
                        .formatted(realm, issuerCertificate),
                "{}");
    }

    private static String passwordAuth(Path dir) {
        return "htpasswd: {realm: test, path: '%s'}".formatted(dir.resolve("htpasswd"));
    }

    /** Host and port. */
    public String address() {
        return address;
    }

    public RegistryImages images() {
        return new RegistryImages(dir.resolve("data"));
    }

    /** From now on the registry demands {@link #NEXT_PASSWORD}. */
    public void changePassword() throws IOException {
        password(NEXT_PASSWORD, Instant.EPOCH.plusSeconds(1));
    }

    /** @param modified the registry reads the file again when this time differs */
    private void password(String password, Instant modified) throws IOException {
        Path file = Files.writeString(dir.resolve("htpasswd"), USER + ":" + HASHES.get(password) + "\n");
        Files.setLastModifiedTime(file, FileTime.from(modified));
    }

    /** Answers nothing until {@link #release}. */
    public void hold() throws IOException, InterruptedException {
        signal("STOP");
    }

    public void release() throws IOException, InterruptedException {
        signal("CONT");
    }

    private void signal(String name) throws IOException, InterruptedException {
        for (Process process : processes) {
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor();
        }
    }

    /** Serves the same data at the same address in the network namespace of an engine. */
    public void serve(PrivateEngine engine) throws IOException {
        serve(engine.inNetwork());
    }

    /** From now on the kernel accepts connections, and nothing answers. */
    public void freeze() throws IOException, InterruptedException {
        for (Process process : processes) {
            new ProcessBuilder("kill", "-STOP", Long.toString(process.pid())).start().waitFor();
        }
    }

    private void serve(List<String> prefix) throws IOException {
        Path config = Files.writeString(dir.resolve(processes.size() + ".yml"), """
                version: 0.1
                storage: {filesystem: {rootdirectory: '%s'}}
                http: {addr: '%s', secret: test, tls: %s}
                auth: {%s}
                """.formatted(dir.resolve("data"), address, tls, auth));
        Path log = dir.resolve(processes.size() + ".log");
        List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("docker-registry", "serve", config.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        processes.add(process);
        Awaitility.await("the registry listens; its log is " + log)
                .atMost(PrivateEngine.BOUND)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> !process.isAlive() || LISTENING.matcher(Files.readString(log)).find());
        Matcher listening = LISTENING.matcher(Files.readString(log));
        if (!listening.find()) {
            throw new IOException("docker-registry ended: " + Files.readString(log));
        }
        address = listening.group(1);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
