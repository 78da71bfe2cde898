package io.osmia.stack.internal.deploy;

import com.google.common.base.Throwables;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.trial.ControlRequests;
import io.osmia.settings.Autoscale;
import io.osmia.stack.internal.spec.NormalForm;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.DeploymentId;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Makes the changes of one deployment. */
public final class Writer {

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int TRIES = 30;

    /** Creations at the same time. A shorter series of services gains little, and keeps the order of its file. */
    private static final int AT_ONCE = 10;
    /** In bytes. A manager limits the memory of each caller's requests. */
    private static final int SMALL_PAYLOAD = 64 << 10;

    private static final Set<RefusalCode> REPEATED =
            Set.of(RefusalCode.NAME_TAKEN, RefusalCode.PORT_IN_USE, RefusalCode.STALE_VERSION);

    private final OsmiaClient client;
    private final OsmiaClient writes;
    private final CreatedIds ids = new CreatedIds();
    private final List<String> changed = new ArrayList<>();

    /** @param deployment see {@link DeploymentId} */
    public Writer(OsmiaClient client, String deployment) {
        this.client = client.linearizable().retryingFor(OsmiaClient.RETRY_TIME);
        this.writes = OsmiaClient.over(DeploymentId.sending(client.channel(), deployment));
    }

    public void write(List<StackChange> changes, Consumer<StackChange> done) {
        for (int next = 0; next < changes.size();) {
            List<StackChange> group = independentStart(changes.subList(next, Math.min(next + AT_ONCE, changes.size())));
            if (group.size() > 1) {
                writeTogether(group, done);
                next += group.size();
            } else {
                StackChange change = changes.get(next++);
                ids.put(change, write(change));
                changed.add(change.name());
                done.accept(change);
            }
        }
    }

    /** The first changes, as far as their order does not matter. That of networks does: it decides their subnets. */
    private static List<StackChange> independentStart(List<StackChange> changes) {
        if (changes.size() == AT_ONCE && changes.stream().allMatch(CreationOrder::isFree)) {
            return changes;
        }
        int end = changes.getFirst().request().hasCreateNetwork() ? 1 : 0;
        while (end < changes.size() && createsSmallPayload(changes.get(end).request())) {
            end++;
        }
        return changes.subList(0, end);
    }

    private static boolean createsSmallPayload(TrialRequest request) {
        return (request.hasCreateSecret() || request.hasCreateConfig()) && request.getSerializedSize() <= SMALL_PAYLOAD;
    }

    /** The change with the ids of the objects that this writer has created. */
    StackChange withIds(StackChange change) {
        return new StackChange(change.name(), change.origin(), ids.request(change), change.former());
    }

    /** The leader puts writes that arrive together into one entry of its log. */
    private void writeTogether(List<StackChange> group, Consumer<StackChange> done) {
        List<Future<String>> results;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            results =
                    group.stream().map(change -> threads.submit(Context.current().wrap(() -> write(change)))).toList();
        }
        List<Throwable> failures = new ArrayList<>();
        for (int i = 0; i < group.size(); i++) {
            if (results.get(i).state() == Future.State.SUCCESS) {
                ids.put(group.get(i), results.get(i).resultNow());
                done.accept(group.get(i));
            } else {
                failures.add(results.get(i).exceptionNow());
            }
        }
        failures.forEach(Throwables::throwIfUnchecked);
    }

    /** Returns the id of the object. */
    private String write(StackChange change) {
        TrialRequest request = ids.request(change);
        for (int tries = 1;; tries++) {
            try {
                return writeOnce(request, change);
            } catch (StatusRuntimeException e) {

                if (tries < TRIES && RefusalCode.STALE_VERSION.is(e) && request.hasUpdateService()) {
                    request = withPresentVersion(request, change);
                } else if (tries < TRIES && endsSoon(RefusalReason.of(e))) {
                    client.sleep(PAUSE);
                } else {
                    throw e;
                }
            }
        }
    }

    /** Repeats the request while there is no leader. The lost answer may have been that of a committed write. */
    private String writeOnce(TrialRequest request, StackChange change) {
        AtomicInteger attempts = new AtomicInteger();
        try {
            return client.retry(() -> {
                attempts.incrementAndGet();
                return ControlRequests.write(writes, ControlRequests.unwrap(request));
            });
        } catch (StatusRuntimeException e) {
            if (attempts.get() == 1) {
                throw e;
            }
            return committed(request, change, e).orElseThrow(() -> e);
        }
    }

    /** The id of the object, if the refusal is due to an earlier attempt of the same request. */
    private Optional<String> committed(TrialRequest request, StackChange change, StatusRuntimeException refusal) {
        Status.Code code = refusal.getStatus().getCode();
        if (change.action().equals("remove")) {
            return code == Status.Code.NOT_FOUND ? Optional.of("") : Optional.empty();
        }
        // A second creation of a service may fail at its own ports before it fails at its name.
        if (code != Status.Code.ALREADY_EXISTS && !REPEATED.contains(RefusalReason.of(refusal).code())
                && !request.hasUpdateService()) {
            return Optional.empty();
        }
        ServiceSpec wanted = Autoscale.bounded(request.hasCreateService() ? request.getCreateService().getSpec()
                : request.getUpdateService().getSpec());
        return switch (change.kind()) {
            case "service" -> client.services().named(change.name())
                    .filter(stored -> NormalForm.differences(stored.getSpec(), wanted).isEmpty()).map(Service::getId);
            case "network" -> client.networks().named(change.name()).map(Network::getId);
            case "secret" -> client.secrets().named(change.name()).map(Secret::getId);
            default -> client.configs().named(change.name()).map(Config::getId);
        };
    }

    /** The cluster releases ports and stops tasks shortly after a service has given them up. */
    private boolean endsSoon(RefusalReason reason) {
        return reason.code() == RefusalCode.NETWORK_HAS_TASK
                || (reason.code() == RefusalCode.PORT_IN_USE && changed.contains(reason.object()));
    }

    /** The version also grows when the cluster records the progress of an update. */
    private TrialRequest withPresentVersion(TrialRequest request, StackChange change) {
        Service present = client.services().get(request.getUpdateService().getServiceId());
        if (!present.getSpec().equals(change.former())) {
            throw Status.ABORTED
                    .withDescription("service " + change.name() + " was changed by another client in the meantime")
                    .asRuntimeException();
        }
        TrialRequest.Builder again = request.toBuilder();
        again.getUpdateServiceBuilder().setServiceVersion(present.getMeta().getVersion());
        return again.build();
    }
}
