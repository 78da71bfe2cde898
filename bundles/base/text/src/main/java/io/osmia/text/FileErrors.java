package io.osmia.text;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Error messages for files that cannot be read. */
public final class FileErrors {

    private FileErrors() {}

    /** @param file the name as the user gave it */
    public static String text(Object file, IOException e) {
        return switch (e) {
            case EncodingException _ -> file + ", " + e.getMessage();
            case NoSuchFileException _ -> "there is no file " + file;
            case AccessDeniedException _ -> "this user may not read " + file;
            case FileSystemException f when f.getReason() != null -> "cannot read " + file + ": " + f.getReason();
            default -> "cannot read " + file + ": " + e.getMessage();
        };
    }
}
