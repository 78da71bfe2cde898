package io.osmia.executor.podman.internal;

import io.osmia.executor.shared.MountedFiles;
import io.osmia.executor.shared.engine.ContainerEvents;

/** The objects that the executor and its controllers share. */
record PodmanParts(
        PodmanApi api,
        PodmanWatch watch,
        ContainerEvents containerEvents,
        Containers containers,
        Images images,
        HealthChecks health,
        String network,
        MountedFiles files) {}
