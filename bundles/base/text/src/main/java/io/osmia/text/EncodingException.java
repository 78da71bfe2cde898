package io.osmia.text;

import java.io.IOException;
import java.io.Serial;

/** Bytes that {@link TextFile} does not read. The message begins with the line, says how to convert the file, and quotes no content. */
public final class EncodingException extends IOException {

    @Serial
    private static final long serialVersionUID = 1L;

    EncodingException(int line, String problem) {
        super("line " + line + ": " + problem);
    }
}
