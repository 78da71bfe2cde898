package io.osmia.engineproxy.internal.volumes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the processes of Redis and its forks on this machine. Without an append-only file, they write their data only now and then. */
record RedisServers(Path proc) {

    private static final Set<String> PROGRAMS = Set.of("redis-server", "valkey-server", "keydb-server");
    /** The title of a server is like {@code redis-server *:6379 [cluster]}. */
    private static final Pattern PORT = Pattern.compile("^\\S+ \\S+:(\\d{1,5})\\b");
    private static final String DEFAULT_PORT = "6379";

    /** The port of a server that saves into the folder, and has no append-only file. */
    Optional<String> withUnsavedData(Path folder) throws IOException {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
            for (Path process : processes) {
                try {
                    if (PROGRAMS.contains(text(process, "comm").strip()) && worksIn(process, folder)
                            && !text(process, "cmdline").contains("[sentinel]") && !appends(process)) {
                        Matcher port = PORT.matcher(text(process, "cmdline"));
                        return Optional.of(port.find() ? port.group(1) : DEFAULT_PORT);
                    }
                } catch (IOException e) {
                    if (Files.exists(process.resolve("cwd"))) {
                        throw e;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static String text(Path process, String file) throws IOException {
        return Files.readString(process.resolve(file), StandardCharsets.ISO_8859_1);
    }

    /** Redis saves into its working directory. A container has that at another path, so the files are compared. */
    private static boolean worksIn(Path process, Path folder) throws IOException {
        Path directory = process.resolve("cwd");
        while (!Files.isSameFile(directory, folder)) {
            if (Files.isSameFile(directory, directory.resolve(".."))) {
                return false;
            }
            directory = directory.resolve("..");
        }
        return true;
    }

    private static boolean appends(Path process) throws IOException {
        try (DirectoryStream<Path> open = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : open) {
                try {
                    if (Files.readSymbolicLink(descriptor).toString().endsWith(".aof")) {
                        return true;
                    }
                } catch (NoSuchFileException closed) {
                    // A client has disconnected.
                }
            }
        }
        return false;
    }
}
