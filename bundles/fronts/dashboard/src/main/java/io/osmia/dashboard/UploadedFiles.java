package io.osmia.dashboard;

import com.google.protobuf.ByteString;
import io.osmia.stack.StackOperation;
import io.osmia.stack.model.FileSource;
import io.osmia.stack.model.StackInput;
import io.osmia.transport.memory.MemoryLease;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/** The files that a page has sent with a stack. A browser tells no folders, so a path is found by its last part. */
final class UploadedFiles implements FileSource {

    private final Map<String, ByteString> files;
    private final MemoryLease memory;
    private final Map<String, Path> opened = new HashMap<>();

    private UploadedFiles(Map<String, ByteString> files, MemoryLease memory) {
        this.files = files;
        this.memory = memory;
    }

    /** An input that has no file and no variable of this machine. */
    static StackInput input(Map<String, ByteString> files, MemoryLease memory) {
        return new StackInput(List.of(Path.of("stack.yml")),
                files.containsKey(".env") ? List.of(Path.of(".env")) : List.of(), Map.of(),
                InputStream.nullInputStream(), new UploadedFiles(files, memory), false);
    }

    @Override
    public InputStream open(Path file) throws IOException {
        ByteString content = files.get(name(file));
        if (content == null) {
            throw new IOException("it was not uploaded; add it under \"Further files\"");
        }
        Path first = opened.computeIfAbsent(name(file), _ -> file);
        if (!first.equals(file)) {
            throw new IOException(
                    "uploaded files are matched by file name, and " + first + " has the same name; rename one of them");
        }
        expanded(content::size);
        return content.newInput();
    }

    @Override
    public boolean exists(Path file) {
        return files.containsKey(name(file));
    }

    @Override
    public Path workingFolder() {
        return Path.of("");
    }

    @Override
    public void expanded(LongSupplier size) {
        memory.add(StackOperation.HEAP_BYTES * size.getAsLong());
    }

    private static String name(Path file) {
        return file.getFileName() == null ? "" : file.getFileName().toString();
    }
}
