package io.osmia.stack.internal.spec;

import io.osmia.wire.swarmkit.Mount;

/** The values of {@code bind.recursive}: what a bind mount does with the mounts below its source. */
enum BindRecursion {
    ENABLED,
    DISABLED,
    WRITABLE,
    READONLY;

    static BindRecursion of(Mount.BindOptions options) {
        if (options.getNonrecursive()) {
            return DISABLED;
        }
        if (options.getReadonlynonrecursive()) {
            return WRITABLE;
        }
        return options.getReadonlyforcerecursive() ? READONLY : ENABLED;
    }

    void applyTo(Mount.BindOptions.Builder options) {
        options.setNonrecursive(this == DISABLED).setReadonlynonrecursive(this == WRITABLE)
                .setReadonlyforcerecursive(this == READONLY);
    }
}
