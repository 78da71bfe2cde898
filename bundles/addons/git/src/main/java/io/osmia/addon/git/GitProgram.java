package io.osmia.addon.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs {@code git} for one remote, in a private folder, without the machine's settings, and within limits. For one thread. */
final class GitProgram implements AutoCloseable {

    /** Limits each written file to $0 blocks, and the memory to 1 GiB: a small pack can expand to any size. */
    private static final String LIMITED = "ulimit -c 0; ulimit -f $0; ulimit -v 1048576; exec git \"$@\"";
    private static final int BLOCKS_PER_MIB = 2048;
    private static final int NOT_FOUND = 127;

    /** The words of curl with GnuTLS and with OpenSSL. */
    private static final Pattern UNKNOWN_CA = Pattern.compile("verification failed|SSL certificate");

    private static final String SSH = "ssh -F /dev/null -i key -o IdentitiesOnly=yes -o BatchMode=yes"
            + " -o StrictHostKeyChecking=yes -o HostKeyAlias=server -o UserKnownHostsFile=known_hosts"
            + " -o GlobalKnownHostsFile=/dev/null";

    private final Path folder;
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> secrets = new ArrayList<>();
    private int settings;
    private String proxyAdvice = "";

    GitProgram(Path parent) throws IOException {
        folder = Files.createTempDirectory(Files.createDirectories(parent), "").toAbsolutePath();
        environment.putAll(Map.of("HOME", folder.toString(), "GIT_DIR", "repository", "GIT_CONFIG_NOSYSTEM", "1",
                "GIT_TERMINAL_PROMPT", "0", "GIT_ALLOW_PROTOCOL", "https:ssh", "GIT_SSH_COMMAND", SSH));
        set("http.followRedirects", "false"); // the token is for this server alone
        set("fetch.unpackLimit", "1"); // one pack, so that the limit of a file holds for the whole commit
        set("pack.threads", "1");
        set("maintenance.auto", "false");
    }

    /** @param credentials a private key, {@code USER:PASSWORD} or a token; empty for none */
    void logIn(Remote remote, String credentials) throws IOException {
        if (remote.isSsh()) {
            write("key", credentials.replace("\r", ""));
            write("known_hosts", "server " + remote.hostKey());
        } else if (!credentials.isEmpty()) {
            String user = remote.user().isEmpty() ? "git" : remote.user();
            String pair = credentials.contains(":") ? credentials : user + ":" + credentials;
            String encoded = Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
            set("http.extraHeader", "Authorization: Basic " + encoded);
            secrets.add(encoded);
            secrets.addAll(List.of(credentials.split(":", 2)));
        }
        // git has its own rules for these variables, and also takes a proxy with a password.
        if (!remote.isSsh() && !System.getenv()
                .getOrDefault("https_proxy", System.getenv().getOrDefault("HTTPS_PROXY", "")).isEmpty()) {
            proxyAdvice = " (HTTPS_PROXY is set; to connect directly, the server has to be in NO_PROXY)";
        }
        if (!remote.ca().isEmpty()) {
            set("http.sslCAInfo", write("ca.pem", remote.ca()).toString());
        } else if (Files.exists(Path.of("/etc/ssl/certs/ca-certificates.crt"))) {
            // Debian's git would read each CA from the folder too, which nearly doubles the cost of a poll.
            set("http.sslCAPath", Files.createDirectory(folder.resolve("no-certificates")).toString());
        }
    }

    /** By the environment, because all users of the machine can read the arguments of a process. */
    private void set(String key, String value) {
        environment.put("GIT_CONFIG_KEY_" + settings, key);
        environment.put("GIT_CONFIG_VALUE_" + settings, value);
        settings++;
        environment.put("GIT_CONFIG_COUNT", Integer.toString(settings));
    }

    private Path write(String name, String text) throws IOException {
        return Files.setPosixFilePermissions(Files.writeString(folder.resolve(name), text + "\n"),
                PosixFilePermissions.fromString("rw-------"));
    }

    /**
     * Returns the standard output.
     *
     * @param subject what the command reads, for messages
     */
    byte[] run(String subject, int mostMib, Duration time, String... words) {
        try {
            ProgramResult result = program(mostMib, words).run(time);
            if (result.timedOut()) {
                throw new GitException(subject + " was not read within " + time.toSeconds() + " s" + proxyAdvice);
            }
            if (!result.succeeded()) {
                throw failure(subject, mostMib, result);
            }
            return Files.readAllBytes(folder.resolve("out"));
        } catch (IOException e) {
            throw new GitException("git cannot run on the leader: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the controller ends");
        }
    }

    private Program program(int mostMib, String... words) {
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", LIMITED, Long.toString((long) mostMib * BLOCKS_PER_MIB)));
        command.addAll(List.of(words));
        return Program.of(command).directory(folder)
                .clearEnvironment("PATH", "HTTPS_PROXY", "https_proxy", "NO_PROXY", "no_proxy").environment(environment)
                .outputTo(Redirect.to(folder.resolve("out").toFile()))
                .truncateOutput(1 << 16).hiding(Secrets.distinctive(secrets));
    }

    private GitException failure(String subject, int mostMib, ProgramResult result) throws IOException {
        String errors = Secrets.shortened(result.errors());
        if (hasFileOf((long) mostMib << 20)) {
            return new GitException(subject + " is larger than " + mostMib + " MiB", true);
        }
        if (result.code() == NOT_FOUND) {
            return new GitException("git is not installed on the leader; install it on all managers");
        }
        if (errors.contains("could not read Username")) {
            return new GitException("the server denies access; check the URL, and the token in the secret of --secret");
        }
        if (errors.contains("Host key verification failed")) {
            return new GitException("the server's key differs from that of --host-key");
        }
        return new GitException(
                subject + " cannot be read: " + errors.replaceAll("(fatal: |[\\s\\p{Cntrl}])++", " ").strip()
                        + advice(errors));
    }

    private String advice(String errors) {
        if (errors.contains("returned error: 30")) {
            return "; redirects are not followed, so give the address for cloning, which usually ends with .git";
        }
        if (UNKNOWN_CA.matcher(errors).find()) {
            return "; for a private CA, give its certificate with --ca";
        }
        return errors.contains("unable to access") ? proxyAdvice : "";
    }

    /** git does not say that a file has reached its limit. */
    private boolean hasFileOf(long bytes) throws IOException {
        try (Stream<Path> files = Files.find(folder, Integer.MAX_VALUE, (_, file) -> file.size() == bytes)) {
            return files.findAny().isPresent();
        }
    }

    @Override
    public void close() throws IOException {
        delete(folder);
    }

    static void delete(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }
}
