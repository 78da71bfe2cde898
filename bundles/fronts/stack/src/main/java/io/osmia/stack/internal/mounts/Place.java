package io.osmia.stack.internal.mounts;

/**
 * Where the tasks find a mounted path.
 *
 * @param nodeId the node that had it first; empty for any node
 * @param path on that node; empty unless it is a bind mount
 */
record Place(Kind kind, String nodeId, String path) {

    /** The names are stored in clusters. */
    enum Kind {
        /** Secrets bring the files to each task. */
        TRAVELS,
        /** A named volume stands for a folder that no node has. */
        VOLUME,
        /** Both: the files travel, and new files beside them are in the volume. */
        VOLUME_WITH_FILES,
        FILE,
        FOLDER,
        /** The node creates the folder. */
        CREATED_FOLDER
    }

    Place(Kind kind) {
        this(kind, "", "");
    }

    boolean isVolume() {
        return kind == Kind.VOLUME || kind == Kind.VOLUME_WITH_FILES;
    }

    boolean hasFiles() {
        return kind == Kind.TRAVELS || kind == Kind.VOLUME_WITH_FILES;
    }
}
