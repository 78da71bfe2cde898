package io.osmia.listener.services;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An optional service. When it is replaced, the new one may arrive before the old one leaves. Thread-safe. */
final class OptionalService<S> {

    private volatile @Nullable S service;

    void comes(S next) {
        service = next;
    }

    /** Ignored when a newer service has replaced this one already. */
    synchronized void goes(S former) {
        if (service == former) {
            service = null;
        }
    }

    Optional<S> service() {
        return Optional.ofNullable(service);
    }
}
