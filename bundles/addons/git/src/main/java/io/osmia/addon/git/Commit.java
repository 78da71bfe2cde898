package io.osmia.addon.git;

import io.osmia.client.plugin.FileTree;

/** A commit of a repository. For one thread. */
public interface Commit {
    String id();

    /** Prepares the files for one stack. */
    FileTree open();

    /** Another commit of the same repository, which the server may no longer have. */
    Commit other(String otherId);
}
