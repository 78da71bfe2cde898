package io.osmia.wire;

import java.util.List;

/**
 * Docker's folders that monitoring tools mount. A machine with Podman usually lacks them, and its node says so in an
 * engine label (rule 4.2.6).
 */
public final class DockerFolders {

    /** The kind of the executor that the label concerns. */
    public static final String EXECUTOR = "podman";

    /** The engine label with the absent folders, separated by commas. */
    public static final String ABSENT = "osmia.absent-folders";

    public static final String ROOT = "/var/lib/docker";
    public static final List<String> ALL = List.of(ROOT, ROOT + "/containers", ROOT + "/volumes");

    private DockerFolders() {}
}
