package io.osmia.launcher;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.embed.flags.UsageException;
import io.osmia.shell.offline.NodeDiagnosis;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code osmia node report}: one text for a maintainer. A part that cannot be read has the reason in its place. */
final class Report {

    private static final int COMMAND_SECONDS = 30;
    private static final int LARGEST_SETTINGS = 1 << 19;
    private static final Path PACKAGED = Path.of("/var/lib/osmia");
    private static final String HIDDEN = "[hidden]";

    private static final Pattern SETTING =
            Pattern.compile("(?m)^[ \\t]*([a-zA-Z][\\w.-]{0,40})[ \\t]*=[ \\t]*([^=\\s].*)$");

    /** Any setting of a plugin may be a password, so only switches, amounts, IP addresses and sockets are shown. */
    private static final Pattern HARMLESS =
            Pattern.compile("true|false|\\d{1,12}[a-zA-Z]{0,3}|[\\d.]*:\\d+|(unix://)?/[\\w/.-]+\\.sock");
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)token|key|pass|secret|pin|auth|credential");

    /** Each keeps its first group: tokens and keys; the user and the path of a URL; the output of a health check; variables. */
    private static final List<Pattern> CONFIDENTIAL =
            Stream.of("(SWM(?:TKN|KEY)-)\\S+", "(://)[^/\\s]+(?=@)", "(https?://[^/?\\s]+[/?])\\S+",
                    "(unhealthy container[^:\\n]*: ).*", "(\\b[A-Z][A-Z0-9_]+=).*").map(Pattern::compile).toList();

    private interface Part {
        String read() throws IOException, InterruptedException;
    }

    private final Path home;
    private final Path stateDir;
    private final StringBuilder text = new StringBuilder();

    /** @param home the installation folder */
    Report(Path home, Path stateDir) {
        this.home = home;
        this.stateDir = stateDir;
    }

    void write(Path file, PrintStream out) throws UsageException, InterruptedException {
        if (!Files.isDirectory(stateDir) || !Files.isReadable(stateDir)) {
            throw new UsageException("cannot read the state directory " + stateDir
                    + "; name it with --state-dir, and run this as the node's user");
        }
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            collect();
            Files.writeString(file, text);
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(file + " exists; remove it, or choose another name");
        } catch (IOException e) {
            throw new UsageException("cannot write " + file + ": " + e.getClass().getSimpleName());
        }
        out.println("wrote " + file + "; it contains names and addresses, so review it before you share it");
    }

    private void collect() throws InterruptedException {
        add("versions",
                () -> osmia("version") + "Java " + Runtime.version() + "\n" + output("uname", "-srvm") + Instant.now());
        add("node", () -> NodeDiagnosis.ask(stateDir, "state"));
        add("settings", () -> settings(home) + settings(stateDir));
        add("doctor", () -> osmia("node", "doctor", "--state-dir", stateDir.toString()));
        add("problems", () -> osmia("--socket", socket(), "problem", "ls"));
        add("ended problems", () -> osmia("--socket", socket(), "problem", "ls", "--ended"));
        add("plugins", () -> osmia("--socket", socket(), "plugin", "ls"));
        add("installed jars",
                () -> files(home.resolve("plugins"), ".jar") + "\n" + files(stateDir.resolve("plugins"), ".jar"));
        add("log", () -> NodeDiagnosis.ask(stateDir, "log"));
        if (stateDir.equals(PACKAGED)) {
            add("journal", () -> output("journalctl", "--unit=osmia", "--priority=info", "--lines=1000")
                    .replaceAll("(?m)^.* FINE .*\\n", ""));
        }
        add("threads", () -> NodeDiagnosis.ask(stateDir, "threads"));
    }

    private void add(String title, Part part) throws InterruptedException {
        String content;
        try {
            content = part.read();
        } catch (IOException e) {
            content = "not available: " + e.getMessage();
        }
        for (Pattern confidential : CONFIDENTIAL) {
            content = confidential.matcher(content).replaceAll("$1" + HIDDEN);
        }
        text.append("== ").append(title).append('\n').append(content.strip()).append("\n\n");
    }

    private static String settings(Path folder) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Path file : files(folder.resolve("conf"), ".cfg")) {
            try {
                SETTING.matcher(read(file)).results().forEach(setting -> {
                    String value = setting.group(2).strip();
                    boolean shown = HARMLESS.matcher(value).matches() && !SECRET_KEY.matcher(setting.group(1)).find();
                    lines.append("%s: %s = %s\n".formatted(file, setting.group(1), shown ? value : HIDDEN));
                });
            } catch (IOException e) {
                lines.append("%s: not read: %s\n".formatted(file, e.getMessage()));
            }
        }
        return lines.toString();
    }

    private static String read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > LARGEST_SETTINGS) {
            throw new IOException("it is not a file of at most " + (LARGEST_SETTINGS >> 10) + " KiB");
        }
        return TextFile.text(file);
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    private String socket() throws IOException {
        Path addresses = stateDir.resolve("addresses");
        return (Files.exists(addresses) ? Files.readString(addresses) : "").lines()
                .filter(line -> line.startsWith("control="))
                .map(line -> line.substring("control=".length())).findFirst()
                .orElse(stateDir.resolve("osmia.sock").toString());
    }

    private String osmia(String... words) throws IOException, InterruptedException {
        return output(Stream.concat(Stream.of(home.resolve("bin/osmia").toString()), Stream.of(words))
                .toArray(String[]::new));
    }

    private static String output(String... command) throws IOException, InterruptedException {
        ProgramResult result = Program.of(command).mergeErrors().run(Duration.ofSeconds(COMMAND_SECONDS));
        return result.succeeded() ? result.output() : result.output() + "(exit code " + result.code() + ")\n";
    }
}
