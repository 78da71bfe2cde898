package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.JobCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.wire.osmia.JobsGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Jobs}, on the leader. */
@Component(service = BindableService.class)
public final class JobService extends UnaryService {

    @Activate
    public JobService(
            @Reference Leadership leadership, @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        super(JobsGrpc.getServiceDescriptor());
        JobCalls calls = new JobCalls(new StoreAccess(store, leadership.term(), clock, ids));
        serve(JobsGrpc.getListJobRunsMethod(), calls::list);
        serve(JobsGrpc.getRunJobMethod(), calls::run);
    }
}
