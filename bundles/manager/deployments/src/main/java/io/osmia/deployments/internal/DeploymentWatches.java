package io.osmia.deployments.internal;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.osmia.store.View;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.StoredDeployment;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The open calls of {@code WatchDeployment}. A slow reader skips states. Thread-safe. */
final class DeploymentWatches {

    private final Supplier<View> views;
    private final Set<Watch> open = ConcurrentHashMap.newKeySet();

    DeploymentWatches(Supplier<View> views) {
        this.views = views;
    }

    void open(DeploymentRecords records, ServerCallStreamObserver<Deployment> call) {
        Watch watch = new Watch(records, call);
        call.setOnCancelHandler(() -> open.remove(watch));
        call.setOnReadyHandler(watch::send);
        open.add(watch);
        watch.send();
    }

    /** Sends the stored state of a deployment to those who have not got it. */
    void send(String key) {
        open.stream().filter(watch -> watch.records.key().equals(key)).forEach(Watch::send);
    }

    void close() {
        open.forEach(watch -> watch.fail(Status.UNAVAILABLE.withDescription("the leader has changed; watch again")));
    }

    private final class Watch {
        private final DeploymentRecords records;
        private final ServerCallStreamObserver<Deployment> call;
        private Deployment sent = Deployment.getDefaultInstance(); // guarded by this

        Watch(DeploymentRecords records, ServerCallStreamObserver<Deployment> call) {
            this.records = records;
            this.call = call;
        }

        synchronized void send() {
            Deployment present = records.read(views.get()).map(StoredDeployment::getDeployment)
                    .orElse(null);
            if (present == null) {
                fail(Status.NOT_FOUND.withDescription("the deployment is no longer kept"));
            } else if (open.contains(this) && call.isReady() && !present.equals(sent)) {
                sent = present;
                call.onNext(present);
                if (present.hasEnded() && open.remove(this)) {
                    call.onCompleted();
                }
            }
        }

        synchronized void fail(Status status) {
            if (open.remove(this)) {
                call.onError(status.asRuntimeException());
            }
        }
    }
}
