package io.osmia.api.program;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Remembers where programs are. Java would try to execute a program in each folder of the PATH, at each start. Thread-safe. */
final class SearchPath {

    /** After this time, a copy that was installed into an earlier folder takes over. */
    static final Duration REMEMBERED = Duration.ofSeconds(10);
    static final SearchPath OF_JVM = new SearchPath(System.getenv().getOrDefault("PATH", ""), System::nanoTime);

    private record Found(String file, long at) {}

    private final List<String> folders;
    private final LongSupplier nanos;
    private final Map<String, Found> found = new ConcurrentHashMap<>();

    SearchPath(String path, LongSupplier nanos) {
        // A relative folder depends on the program's working directory, so Java searches from there on.
        this.folders = Stream.of(path.split(":")).takeWhile(folder -> folder.startsWith("/")).toList();
        this.nanos = nanos;
    }

    Process start(ProcessBuilder builder, List<String> command) throws IOException {
        List<String> located = new ArrayList<>(command);
        located.set(0, locate(command.getFirst()));
        try {
            return builder.command(located).start();
        } catch (IOException e) {
            if (located.equals(command)) {
                throw e;
            }
            found.remove(command.getFirst()); // the program may have moved
            return builder.command(command).start();
        }
    }

    /** Returns the name itself if no folder has the program; that answer is not remembered. */
    private String locate(String name) {
        if (name.contains("/")) {
            return name;
        }
        long now = nanos.getAsLong();
        if (found.get(name) instanceof Found known && now - known.at() < REMEMBERED.toNanos()) {
            return known.file();
        }
        for (String folder : folders) {
            File file = new File(folder, name);
            if (file.isFile() && file.canExecute()) {
                found.put(name, new Found(file.getPath(), now));
                return file.getPath();
            }
        }
        return name;
    }
}
