package io.osmia.control.internal;

import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import io.osmia.control.Answers;
import io.osmia.control.calls.JobCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.wire.osmia.JobsGrpc;
import io.osmia.wire.osmia.ListJobRunsRequest;
import io.osmia.wire.osmia.ListJobRunsResponse;
import io.osmia.wire.osmia.RunJobRequest;
import io.osmia.wire.osmia.RunJobResponse;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Jobs}, on the leader. */
@Component(service = BindableService.class)
public final class JobService extends JobsGrpc.JobsImplBase {

    private final JobCalls calls;

    @Activate
    public JobService(
            @Reference Leadership leadership, @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        calls = new JobCalls(new StoreAccess(store, leadership.term(), clock, ids));
    }

    @Override
    public void listJobRuns(ListJobRunsRequest request, StreamObserver<ListJobRunsResponse> answer) {
        Answers.unary(request, calls::list, answer);
    }

    @Override
    public void runJob(RunJobRequest request, StreamObserver<RunJobResponse> answer) {
        Answers.unary(request, calls::run, answer);
    }
}
