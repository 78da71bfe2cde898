package io.osmia.itests.peers;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Looks for a text in places that are readable outside a task: on disk, in command lines and in environments. */
final class Traces {

    private static final int GROUP = 3;

    private final List<String> forms;
    private final List<Path> found = new ArrayList<>();

    private Traces(String text) {
        // Only whole groups of three bytes are encoded: the base64 of the rest depends on the bytes that follow.
        String whole = text.substring(0, text.length() - text.length() % GROUP);
        this.forms = List.of(text, Base64.getEncoder().encodeToString(whole.getBytes(StandardCharsets.UTF_8)));
    }

    /** The files in these folders, and those of all processes below /proc, that contain the text as it is or in base64. */
    static List<Path> of(String text, List<Path> folders) throws IOException {
        Traces traces = new Traces(text);
        for (Path folder : folders) {
            traces.search(folder);
        }
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            Path of = Path.of("/proc", Long.toString(process.pid()));
            traces.look(of.resolve("cmdline"));
            traces.look(of.resolve("environ"));
        }
        return traces.found;
    }

    /** Searches a folder without the mounts below it, such as the tmpfs in which tasks see their secrets. */
    private void search(Path folder) throws IOException {
        Object disk = Files.getAttribute(folder, "unix:dev");
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {

            @Override
            public FileVisitResult preVisitDirectory(Path one, BasicFileAttributes attributes) throws IOException {
                return Files.getAttribute(one, "unix:dev").equals(disk)
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    look(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private void look(Path file) {
        try {
            String content = Files.readString(file, StandardCharsets.ISO_8859_1);
            if (forms.stream().anyMatch(content::contains)) {
                found.add(file);
            }
        } catch (IOException gone) {
            // The file was renamed or deleted, belongs to an ended process, or is the mount point of a namespace.
        }
    }
}
