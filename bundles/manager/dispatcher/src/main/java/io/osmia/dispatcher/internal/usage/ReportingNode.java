package io.osmia.dispatcher.internal.usage;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.transport.NodeCall;
import io.osmia.wire.osmia.UsageQuery;
import io.osmia.wire.osmia.UsageReport;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The open call of one node, with the queries that it has not answered yet. Thread-safe. */
final class ReportingNode extends NodeCall<UsageReport, UsageQuery> {

    private final Map<Long, CompletableFuture<UsageReport>> open = new ConcurrentHashMap<>();

    private long lastId; // guarded by this

    ReportingNode(StreamObserver<UsageQuery> queries) {
        super(queries);
    }

    /** The report; an empty one after the time limit or the end of the call. */
    synchronized CompletableFuture<UsageReport> ask(UsageQuery.Builder query, Duration timeLimit) {
        long id = ++lastId;
        CompletableFuture<UsageReport> report = new CompletableFuture<>();
        open.put(id, report);
        if (!send(query.setId(id).build())) {
            report.complete(UsageReport.getDefaultInstance());
        }
        return report.completeOnTimeout(UsageReport.getDefaultInstance(), timeLimit.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((_, _) -> open.remove(id));
    }

    @Override
    public void onNext(UsageReport report) {
        CompletableFuture<UsageReport> waiting = open.get(report.getQueryId());
        if (waiting != null) {
            waiting.complete(report);
        }
    }

    @Override
    protected void ended(Status why) {
        open.values().forEach(report -> report.complete(UsageReport.getDefaultInstance()));
    }
}
