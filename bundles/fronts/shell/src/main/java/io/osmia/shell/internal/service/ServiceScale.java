package io.osmia.shell.internal.service;

import io.osmia.client.OptimisticUpdate;
import io.osmia.client.text.Numbers;
import io.osmia.client.text.Pairs;
import io.osmia.client.text.Pairs.Pair;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "scale", description = "Set the number of replicas of services.")
public final class ServiceScale extends SessionCommand {

    private static final long MOST = 100_000;

    @Parameters(paramLabel = "SERVICE=REPLICAS", arity = "1..*", description = "Such as web=5.")
    private List<String> wanted = new ArrayList<>();

    @Option(names = "--force", description = "Allow more than 100,000 replicas.")
    private boolean force;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    ServiceScale(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        List<Service> scaled = new ArrayList<>();
        Map<String, Long> replicas = replicas(wanted);
        replicas.forEach(this::checkSane);
        if (plan.isAsked(wait.isAsked())) {
            exitWith(plan.show(session, () -> changes(session, wanted)));
            return;
        }
        EachOf.these(List.copyOf(replicas.keySet()), given -> {
            long wantedReplicas = replicas.getOrDefault(given, 0L);
            Service service = OptimisticUpdate.of(() -> {
                Service found = session.client().services().get(given);
                return ServiceUpdate.submit(session, found, request(found, wantedReplicas).getSpec().toBuilder());
            });
            scaled.add(service);
            String done = " scaled to " + Long.toUnsignedString(wantedReplicas);
            output.print(session, service.getId(), given + done, given + done);
        });
        session.out().flush();
        for (Service service : scaled) {
            wait.await(session, service, false, output.isQuiet());
        }
    }

    /** The changes for a plan, from words such as {@code web=5}. */
    public static List<PlanChange> changes(NodeConnection session, List<String> wanted) {
        return replicas(wanted).entrySet().stream()
                .map(each -> Changes.of(request(session.client().services().get(each.getKey()), each.getValue())))
                .toList();
    }

    private static Map<String, Long> replicas(List<String> wanted) {
        Map<String, Long> replicas = new LinkedHashMap<>();
        try {
            for (String word : wanted) {
                Pair pair = Pairs.parse(word, "SERVICE=REPLICAS", "web=5");
                replicas.put(pair.key(), Numbers.count("SERVICE=REPLICAS", pair.value()));
            }
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
        return replicas;
    }

    /** Guards against a mistyped number that would create a million tasks. */
    private void checkSane(String service, long wanted) {
        if (!force && Long.compareUnsigned(wanted, MOST) > 0) {
            throw Failure.refused("service " + service + " would get " + Long.toUnsignedString(wanted)
                    + " replicas; add --force if you really want more than 100,000");
        }
    }

    private static UpdateServiceRequest request(Service service, long replicas) {
        if (!service.getSpec().hasReplicated()) {
            throw Failure.refused("service " + service.getSpec().getAnnotations().getName()
                    + " is not replicated, so it cannot be scaled"
                    + (service.getSpec().hasReplicatedJob()
                            ? "; 'osmia service update --replicas N' runs the job again, with N tasks"
                            : ""));
        }
        ServiceSpec.Builder spec = service.getSpec().toBuilder();
        spec.getReplicatedBuilder().setReplicas(replicas);
        return ServiceUpdate.request(service, spec);
    }
}
