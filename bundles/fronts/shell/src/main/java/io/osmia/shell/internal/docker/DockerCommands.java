package io.osmia.shell.internal.docker;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** {@code osmia docker}. */
public final class DockerCommands {

    public static final Entry GROUP = Entry.group(
            "docker",
            "Point the docker command at this cluster.",
            List.of(Entry.command("env", DockerEnv::new), Entry.command("context", DockerContext::new)));

    public static final Entry IMAGES = Entry.group("image", "Copy images to nodes, and find newer ones.",
            List.of(Entry.command("push", ImagePush::new)));

    private DockerCommands() {}
}
