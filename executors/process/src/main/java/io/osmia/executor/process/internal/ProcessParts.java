package io.osmia.executor.process.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The objects that the controllers of all tasks share. */
record ProcessParts(
        TaskFiles files,
        Exits exits,
        Supervisor supervisor,
        ExitWatch watch,
        ProcessTree tree,
        Cgroups cgroups,
        HostUsers users,
        Isolation isolation,
        IsolationSupport support,
        ShutdownStop shutdownStop,
        OutputWatch outputWatch) {

    /** Whether newly prepared tasks are isolated. */
    boolean isolates() {
        return support.isolates();
    }

    /** Changes the owner of a folder to the user of a task. */
    void own(Path folder, String user) throws IOException {
        String name = user.contains(":") ? user.substring(0, user.indexOf(':')) : user;
        if (Character.isDigit(name.charAt(0))) {
            Files.setAttribute(folder, "unix:uid", Integer.valueOf(name));
        } else {
            Files.setOwner(folder, folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(name));
        }
    }
}
