package io.osmia.backups.internal;

import io.osmia.restic.ResticRepository;
import io.osmia.roles.Clock;
import io.osmia.store.Store;
import java.util.Map;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Offers the repository for the backups of volumes. */
@Component
public final class RepositoryFactory implements ResticRepository.Factory {

    private final Store store;
    private final Clock clock;

    @Activate
    public RepositoryFactory(@Reference Store store, @Reference Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    @Override
    public ResticRepository create(long term, Map<String, String> variables) {
        return new ClusterRepository(store, term, clock, variables);
    }
}
