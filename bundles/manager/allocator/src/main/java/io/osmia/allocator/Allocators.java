package io.osmia.allocator;

import io.osmia.allocator.internal.Allocator;
import io.osmia.store.loop.Reconciler;

/** Creates allocators for dry runs. */
public final class Allocators {

    private Allocators() {}

    public static Reconciler create() {
        return new Allocator();
    }
}
