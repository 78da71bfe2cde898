package io.osmia.client.plugin;

import java.io.IOException;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;

/** The only files that a {@link StackRequest} can read, such as those of a commit or an archive. */
@ConsumerType
public interface FileTree {

    /** What is at a path. */
    enum Kind {
        /** A regular file. */
        FILE,
        /** A regular file that tasks may run. */
        EXECUTABLE,
        /** A symbolic link, or any other reference to files elsewhere. A stack that uses it is refused. */
        LINK
    }

    /** {@return all files, by relative paths such as {@code deploy/compose.yaml}; folders are not listed} */
    Map<String, Kind> files();

    /**
     * Reads one of the regular {@link #files}.
     *
     * @throws IOException refuses the stack with this message; an unchecked exception reaches the caller instead
     */
    byte[] read(String path) throws IOException;
}
