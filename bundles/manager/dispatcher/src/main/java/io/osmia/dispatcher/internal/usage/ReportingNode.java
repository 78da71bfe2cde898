package io.osmia.dispatcher.internal.usage;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.UsageQuery;
import io.osmia.wire.osmia.UsageReport;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The open call of one node, with the queries that it has not answered yet. Thread-safe. */
final class ReportingNode implements StreamObserver<UsageReport> {

    private final ServerCallStreamObserver<UsageQuery> queries;
    private final Consumer<ReportingNode> gone;
    private final Map<Long, CompletableFuture<UsageReport>> open = new ConcurrentHashMap<>();

    // the following are guarded by this
    private long lastId;
    private boolean ended;

    /** @param gone called when the call ends */
    ReportingNode(ServerCallStreamObserver<UsageQuery> queries, Consumer<ReportingNode> gone) {
        this.queries = queries;
        this.gone = gone;
        queries.setOnCancelHandler(() -> end(Status.CANCELLED));
    }

    /** The report; an empty one after the time limit or the end of the call. */
    synchronized CompletableFuture<UsageReport> ask(UsageQuery.Builder query, Duration timeLimit) {
        if (ended) {
            return CompletableFuture.completedFuture(UsageReport.getDefaultInstance());
        }
        long id = ++lastId;
        CompletableFuture<UsageReport> report = new CompletableFuture<>();
        open.put(id, report);
        queries.onNext(query.setId(id).build());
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
    public void onError(Throwable cause) {
        end(Status.CANCELLED);
    }

    @Override
    public void onCompleted() {
        end(Status.CANCELLED);
    }

    void end(Status why) {
        synchronized (this) {
            if (!ended && !queries.isCancelled()) {
                queries.onError(why.asException());
            }
            ended = true;
        }
        gone.accept(this);
        open.values().forEach(report -> report.complete(UsageReport.getDefaultInstance()));
    }
}
