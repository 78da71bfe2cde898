package io.osmia.stack.api;

import io.grpc.Status;
import io.osmia.client.plugin.FileTree;
import io.osmia.stack.StackOperation;
import io.osmia.stack.internal.compose.TreeFiles;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.osmia.DeployStackRequest;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/** The files and variables of a {@link DeployStackRequest}. */
final class RequestFiles implements FileTree {

    private static final int MOST_ENTRIES = 1000;
    private static final int LONGEST_PATH = 1024;
    private static final Pattern BAD_PART = Pattern.compile("(^|/)\\.{0,2}(/|$)|\\x00");

    private final DeployStackRequest request;
    private final LongConsumer memory;

    /** Refuses a request beyond the limits, before any file is read. */
    RequestFiles(DeployStackRequest request, LongConsumer memory) {
        this.request = request;
        this.memory = memory;
        requireFew("files", request.getFilesCount());
        requireFew("stack_files", request.getStackFilesCount());
        requireFew("variables", request.getVariablesCount());
        request.getFilesMap().keySet().forEach(RequestFiles::requireRelative);
        requireSent("stack_files", request.getStackFilesList());
        requireSent("executable_files", request.getExecutableFilesList());
    }

    private static void requireFew(String field, int count) {
        if (count > MOST_ENTRIES) {
            throw Status.RESOURCE_EXHAUSTED.withDescription("the request has " + count + " " + field
                    + ", and the limit is " + MOST_ENTRIES + "; send only those that the stack needs")
                    .asRuntimeException();
        }
    }

    private static void requireRelative(String path) {
        if (path.length() > LONGEST_PATH || BAD_PART.matcher(path).find()) {
            throw new StackException(
                    "'" + path + "' is not a valid key in 'files'; write a relative path such as conf/app.ini,"
                            + " without '.' and '..', of at most " + LONGEST_PATH + " characters");
        }
    }

    private void requireSent(String field, List<String> paths) {
        for (String path : paths) {
            if (!request.containsFiles(path)) {
                throw new StackException(
                        field + " names '" + path + "', which is not a key in 'files'; send its content");
            }
        }
    }

    StackInput input() {
        StackInput input =
                TreeFiles.input(this, Path.of(""), request.getStackFilesList(), request.getVariablesMap(), true,
                        this::count);
        return input.withCompose(input.compose() || request.getCompose());
    }

    @Override
    public Map<String, FileTree.Kind> files() {
        Map<String, FileTree.Kind> kinds = new HashMap<>();
        request.getFilesMap().keySet().forEach(path -> kinds.put(path, FileTree.Kind.FILE));
        request.getExecutableFilesList().forEach(path -> kinds.put(path, FileTree.Kind.EXECUTABLE));
        return kinds;
    }

    @Override
    public byte[] read(String path) {
        return request.getFilesOrThrow(path).toByteArray();
    }

    private void count(long bytes) {
        memory.accept(StackOperation.HEAP_BYTES * bytes);
    }
}
