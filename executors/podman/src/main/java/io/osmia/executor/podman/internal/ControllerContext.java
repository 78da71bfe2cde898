package io.osmia.executor.podman.internal;

import io.osmia.executor.shared.MountedFiles;

/** The objects that the executor and its controllers share. */
record ControllerContext(
        PodmanApi api,
        EngineWatch watch,
        ContainerChanges changes,
        Containers containers,
        Images images,
        HealthChecks health,
        String network,
        MountedFiles files) {}
