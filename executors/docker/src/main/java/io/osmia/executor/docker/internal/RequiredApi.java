package io.osmia.executor.docker.internal;

import io.osmia.api.executor.Mount;
import io.osmia.api.executor.Workload;

/**
 * The oldest API version that supports all fields of a workload; older engines silently ignore unknown fields.
 *
 * @param version the API version
 * @param field the field that needs this version
 */
record RequiredApi(ApiVersion version, String field) {

    static RequiredApi of(Workload workload) {
        RequiredApi needs = new RequiredApi(ApiVersion.OLDEST, "");
        if (!workload.healthCheck().startInterval().isZero()) {
            needs = needs.or(44, "healthcheck.start_interval");
        }
        for (Mount mount : workload.mounts()) {
            if (mount.bind().createMountpoint() && !Mounts.hasShortForm(mount)) {
                needs = needs.or(42, "mounts.bind_options.createmountpoint");
            }
            if (mount.bind().readOnlyNonRecursive() || mount.bind().readOnlyForceRecursive()) {
                needs = needs.or(44, "mounts.bind_options.readonlynonrecursive");
            }
            if (!mount.volume().subpath().isEmpty()) {
                needs = needs.or(45, "mounts.volume_options.subpath");
            }
        }
        return needs;
    }

    private RequiredApi or(int minor, String other) {
        return minor > version.minor() ? new RequiredApi(new ApiVersion(minor), other) : this;
    }
}
