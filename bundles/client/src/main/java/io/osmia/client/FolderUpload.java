package io.osmia.client;

import com.google.protobuf.ByteString;
import io.osmia.wire.osmia.DeployStackRequest;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;

/** Reads the files of a folder into a request, and stops at the limits of the managers. */
final class FolderUpload extends SimpleFileVisitor<Path> {

    private static final int MOST_FILES = 1000;
    private static final long MOST_BYTES = 4_000_000;
    private static final String REMEDY = "; name the files and subfolders that the stack needs";

    private final DeployStackRequest.Builder request = DeployStackRequest.newBuilder();
    private final Path root;
    private long bytes;

    private FolderUpload(Path root) {
        this.root = root;
    }

    static DeployStackRequest.Builder read(Path folder, List<String> parts) throws IOException {
        FolderUpload upload = new FolderUpload(folder.toRealPath());
        if (!Files.isDirectory(upload.root)) {
            throw new IOException(folder + " is not a folder; name the folder that has the Compose file");
        }
        for (String part : parts) {
            Path start = upload.root.resolve(part).normalize();
            if (!start.toRealPath().startsWith(upload.root)) {
                throw new IOException(part + " is outside of " + folder + "; name a folder that has all files");
            }
            Files.walkFileTree(start, upload);
        }
        return upload.request;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        return folder.endsWith(".git") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        String path = root.relativize(file).toString().replace(File.separatorChar, '/');
        if (file.endsWith(".git") || request.containsFiles(path)) {
            return FileVisitResult.CONTINUE;
        }
        // If a link were skipped, its mount would become an empty volume.
        if (!attributes.isRegularFile()) {
            throw new IOException(file + " is a link or a special file" + REMEDY);
        }
        bytes += attributes.size();
        if (bytes > MOST_BYTES || request.getFilesCount() == MOST_FILES) {
            throw new IOException(root + " has more than " + MOST_FILES + " files or 4 MB" + REMEDY);
        }
        request.putFiles(path, ByteString.copyFrom(Files.readAllBytes(file)));
        if (Files.isExecutable(file)) {
            request.addExecutableFiles(path);
        }
        return FileVisitResult.CONTINUE;
    }
}
