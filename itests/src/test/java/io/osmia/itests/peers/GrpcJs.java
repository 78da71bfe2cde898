package io.osmia.itests.peers;

import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The clients in {@code src/test/js}, with the library version from its lock file. */
final class GrpcJs {

    private static final Path SOURCES = Path.of("src/test/js");
    private static final Path INSTALLED = Path.of("target/js").toAbsolutePath();
    private static final Path PROTOCOL = Distribution.HOME.resolve("proto");

    /** Why the packages could not be installed, so that only the first test waits for that. */
    private static String failure = "";

    private final Path node;

    private GrpcJs(Path node) {
        this.node = node;
    }

    /** Installs the packages of the lock file, unless an earlier run has; the npm registry may be unreachable. */
    static GrpcJs install() throws IOException, InterruptedException {
        Path node = Wanted.command("node", "nodejs");
        Path npm = Wanted.command("npm", "npm");
        Files.createDirectories(INSTALLED);
        // The test processes share the folder, and 'npm ci' begins by deleting the packages.
        try (FileChannel lock =
                FileChannel.open(INSTALLED.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            update(npm);
        }
        Wanted.that(failure.isEmpty(), failure);
        return new GrpcJs(node);
    }

    private static void update(Path npm) throws IOException, InterruptedException {
        boolean same = isInstalled();
        for (String file : List.of("package.json", ".npmrc", "client.js", "viewer.js")) {
            copy(file);
        }
        if (!same && failure.isEmpty()) {
            copy("package-lock.json");
            Distribution.Result result = fetch(npm);
            failure = result.code() == 0 ? "" : "npm cannot install the clients: " + result.err();
        }
    }

    /** Installs without running the packages' scripts, which are not needed. */
    private static Distribution.Result fetch(Path npm) throws IOException, InterruptedException {
        return Distribution.run(
                Map.of(),
                List.of(npm.toString(), "ci", "--prefix", INSTALLED.toString(), "--ignore-scripts",
                        "--prefer-offline", "--fetch-retries=3", "--fetch-retry-mintimeout=1000",
                        "--fetch-retry-maxtimeout=5000"));
    }

    private static boolean isInstalled() throws IOException {
        Path lock = INSTALLED.resolve("package-lock.json");
        return Files.exists(INSTALLED.resolve("node_modules/.package-lock.json"))
                && Files.exists(lock)
                && Files.mismatch(lock, SOURCES.resolve("package-lock.json")) < 0;
    }

    /** Leaves an unchanged file alone, because a client of another test process may be starting. */
    private static void copy(String file) throws IOException {
        Path target = INSTALLED.resolve(file);
        if (!Files.exists(target) || Files.mismatch(SOURCES.resolve(file), target) >= 0) {
            Files.copy(SOURCES.resolve(file), target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** The folder with the installed packages. */
    Path modules() {
        return INSTALLED.resolve("node_modules");
    }

    /** Runs all steps of the client; with an empty authority the library chooses one. */
    Distribution.Result run(Path socket, String mode, String authority) throws IOException, InterruptedException {
        return run("client.js", socket.toString(), PROTOCOL.toString(), mode, authority);
    }

    /** Lists the services and tries to remove one, with a certificate from this folder. */
    Distribution.Result view(String address, Path certificates) throws IOException, InterruptedException {
        return run("viewer.js", address, PROTOCOL.toString(), certificates.toString());
    }

    private Distribution.Result run(String program, String... words) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(node.toString(), INSTALLED.resolve(program).toString()));
        command.addAll(List.of(words));
        return Distribution.run(Map.of(), command);
    }
}
