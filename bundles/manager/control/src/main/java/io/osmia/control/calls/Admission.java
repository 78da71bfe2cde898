package io.osmia.control.calls;

import io.grpc.Status;
import io.osmia.api.admission.AdmissionRequest;
import io.osmia.api.admission.Requester;
import io.osmia.api.admission.ReviewedObject;
import io.osmia.control.Refusal;
import io.osmia.control.admission.ClusterReads;
import io.osmia.control.admission.Policies;
import io.osmia.control.admission.ReviewedObjects;
import io.osmia.model.PolicyTexts;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.machine.ForkedStore;
import io.osmia.transport.Caller;
import io.osmia.wire.ClientRole;
import io.osmia.wire.DeploymentId;
import io.osmia.wire.PolicyWarnings;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.PolicyFinding;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Makes a write depend on the policies. They run before the transaction, so that they never hold up the store's writer; the
 * transaction checks that the services which they have read are unchanged.
 *
 * @param recorded false for a plan or a trial
 * @param notes gets the findings about each change, on the caller's thread
 */
public record Admission(Policies policies, boolean recorded, Consumer<PolicyFinding> notes) {

    public static final Admission NONE = of(Policies.NONE);

    private static final int MOST_REVIEWS = 100;

    /** For real calls. A deployment has shown the warnings in its check already. */
    public static Admission of(Policies policies) {
        return new Admission(policies, true, finding -> {
            if (DeploymentId.current().isEmpty()) {
                PolicyWarnings.add(PolicyTexts.of(finding));
            }
        });
    }

    /** Reviews the creation of an object that the store does not keep, or without a version. */
    public void admit(View view, Supplier<ReviewedObject> object) {
        conclude(review(new ClusterReads(view, ""), Optional::empty, object));
    }

    /** Runs the transaction that creates an object, if the policies allow it. */
    public <R> R create(StoreAccess store, String id, Function<View, ReviewedObject> object, Function<Tx, R> body) {
        return write(store, id, reads -> review(reads, Optional::empty, () -> object.apply(reads.view())), body);
    }

    /** Runs the transaction that updates a service or rolls it back, if the policies allow it. */
    public <R> R update(StoreAccess store, UpdateServiceRequest request, Function<Tx, R> body) {
        return write(store, request.getServiceId(), reads -> {
            Service stored = reads.subject(Table.SERVICES).orElse(Service.getDefaultInstance());
            ServiceSpec after =
                    request.getRollback() == UpdateServiceRequest.Rollback.PREVIOUS ? stored.getPreviousSpec()
                            : request.getSpec();
            if (!stored.hasSpec() || !after.hasTask() || addsNothing(stored.getSpec(), after)) {
                return List.of();
            }
            return review(reads, () -> Optional.of(ReviewedObjects.of(reads.view(), stored.getSpec())),
                    () -> ReviewedObjects.of(reads.view(), after));
        }, body);
    }

    /** Runs the transaction that updates a volume, if the policies allow it. A drain is part of a removal. */
    public <R> R update(StoreAccess store, UpdateVolumeRequest request, Function<Tx, R> body) {
        VolumeSpec after = request.getSpec();
        return write(store, request.getVolumeId(), reads -> reads.subject(Table.VOLUMES).map(Volume::getSpec)
                .filter(before -> !before.toBuilder().setAvailabilityValue(after.getAvailabilityValue()).build()
                        .equals(after))
                .map(before -> review(reads, () -> Optional.of(ReviewedObjects.of(reads.view(), before)),
                        () -> ReviewedObjects.of(reads.view(), after)))
                .orElse(List.of()), body);
    }

    /** Warns the caller about a service, in the same form as a policy does. */
    void note(ServiceSpec spec, String policy, String rule, String text) {
        notes.accept(PolicyFinding.newBuilder().setPolicy(policy).setRule(rule).setKind("service")
                .setName(spec.getAnnotations().getName()).setReason(text).build());
    }

    /** Scaling down, or the same spec, as for a promotion. Each update of a job runs it again. */
    static boolean addsNothing(ServiceSpec before, ServiceSpec after) {
        if (before.hasReplicated() && Long.compareUnsigned(after.getReplicated().getReplicas(),
                before.getReplicated().getReplicas()) <= 0) {
            return before.toBuilder().setReplicated(after.getReplicated()).build().equals(after);
        }
        return before.hasGlobal() && before.equals(after);
    }

    private <R> R write(StoreAccess store, String id, Function<ClusterReads, List<PolicyFinding>> review,
            Function<Tx, R> body) {
        for (int i = 0; i < MOST_REVIEWS; i++) {
            ClusterReads reads = new ClusterReads(store.store().view(), id);
            List<PolicyFinding> findings = review.apply(reads);
            if (findings.stream().anyMatch(PolicyFinding::getRefuses)) {
                // The API's own refusals come first: findings about an object of another team would tell of that team.
                new StoreAccess(new ForkedStore(reads.view(), store.clock()), store.term(), store.clock(), store.ids())
                        .write(body);
                conclude(findings);
            }
            Optional<R> written = store.write(tx -> reads.holdIn(tx) ? Optional.of(body.apply(tx)) : Optional.empty());
            if (written.isPresent()) {
                conclude(findings);
                return written.get();
            }
        }
        throw new Refusal(Status.Code.ABORTED,
                "the cluster changed while the admission policies checked this request; try again")
                .exception();
    }

    private List<PolicyFinding> review(ClusterReads reads, Supplier<Optional<ReviewedObject>> before,
            Supplier<ReviewedObject> after) {
        Requester requester = requester();
        return policies.review(requester, () -> new AdmissionRequest(requester, before.get(), after.get(), reads),
                recorded);
    }

    /** A call on a follower's local socket arrives with that manager's certificate. */
    private static Requester requester() {
        Caller caller = Caller.KEY.get();
        if (caller == null) {
            return new Requester("", Requester.ADMINISTRATOR, List.of());
        }
        String role = Caller.isViewer() ? Requester.VIEWER
                : ClientRole.ofCertificate(caller.role()).map(ClientRole::word).orElse(Requester.ADMINISTRATOR);
        return new Requester(caller.nodeId(), role, caller.teams());
    }

    private void conclude(List<PolicyFinding> findings) {
        findings.forEach(notes);
        List<PolicyFinding> refusals = findings.stream().filter(PolicyFinding::getRefuses).toList();
        if (!refusals.isEmpty()) {
            throw Refusal
                    .precondition(
                            String.join("\n", PolicyWarnings.fitting(refusals.stream().map(PolicyTexts::of).toList())))
                    .because(RefusalCode.POLICY_REFUSES, refusals.getFirst().getPolicy()).exception();
        }
    }
}
