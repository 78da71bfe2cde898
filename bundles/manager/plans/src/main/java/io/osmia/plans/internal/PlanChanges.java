package io.osmia.plans.internal;

import io.osmia.control.Refusal;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.Admission;
import io.osmia.control.calls.NodeCalls;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.TaskCredentials;
import io.osmia.roles.Ids;
import io.osmia.scheduler.DryRunPlacement;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StrategyWeight;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.AddedNodes;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.osmia.PlanChange.ChangeCase;
import io.osmia.wire.osmia.PolicyFinding;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Applies the changes of a plan to a fork. Requests of the Control service go through its own code, so the same rules refuse them.
 *
 * @param viewer whether the caller must not learn credentials and the data of secrets
 */
public record PlanChanges(DryRunPlacement placement, Function<StoreAccess, NodeCalls> nodeCalls,
        Function<StoreAccess, TrialCalls> trialCalls, Policies policies, boolean viewer) {

    private static final int MOST_ADDED_NODES = 10_000;
    private static final Set<ChangeCase> FOR_TEAMS =
            Set.of(ChangeCase.CREATE_SERVICE, ChangeCase.UPDATE_SERVICE, ChangeCase.REMOVE_SERVICE, ChangeCase.OTHER);
    private static final String STRATEGY_LABEL = ServiceSettings.STRATEGY.key();

    /**
     * @return the warnings of policies
     * @throws io.osmia.control.RefusedException when the change is refused
     */
    public List<PolicyFinding> apply(StoreAccess access, PlanChange change) {
        StoreAccess fork = withFirstId(access, change.getId());
        if (fork.scope().limited() && !FOR_TEAMS.contains(change.getChangeCase())) {
            throw Refusal.denied("this plan concerns the services of all teams; ask an operator").exception();
        }
        List<PolicyFinding> warnings = new ArrayList<>();
        ServiceCalls services =
                new ServiceCalls(fork, placement.rules(), new Admission(policies, false, warnings::add));
        switch (change.getChangeCase()) {
            case CREATE_SERVICE -> services.create(change.getCreateService());
            case UPDATE_SERVICE -> services.update(withStoredCredentials(fork, change.getUpdateService()));
            case REMOVE_SERVICE -> services.remove(change.getRemoveService());
            case UPDATE_NODE -> nodeCalls.apply(fork).update(change.getUpdateNode());
            case REMOVE_NODE -> nodeCalls.apply(fork).remove(change.getRemoveNode());
            case OTHER -> warnings.addAll(other(fork, change.getOther()));
            case NODE_DOWN -> write(fork, tx -> fail(tx, change.getNodeDown()));
            case ADD_NODES -> write(fork, tx -> add(tx, change.getAddNodes(), fork.ids()));
            case STRATEGY -> write(fork, tx -> choose(tx, change.getStrategy()));
            case REBALANCE -> new RebalanceCalls(fork, placement).rebalance(change.getRebalance());
            case CHANGE_NOT_SET -> throw Refusal.notYet("this kind of change in a plan").exception();
        }
        return warnings;
    }

    private static StoreAccess withFirstId(StoreAccess fork, String id) {
        Iterator<String> first = List.of(id).iterator();
        return id.isEmpty()
                ? fork
                : new StoreAccess(fork.store(), fork.term(), fork.clock(),
                        () -> first.hasNext() ? first.next() : fork.ids().next());
    }

    /**
     * A viewer has read the spec without credentials and values. Their absence must not count as a change, and the plan must not tell
     * whether a guess is right.
     */
    private UpdateServiceRequest withStoredCredentials(StoreAccess fork, UpdateServiceRequest request) {
        if (!viewer || !request.getSpec().hasTask()) {
            return request;
        }
        TaskSpec asked = request.getSpec().getTask();
        TaskSpec stored = fork.view().get(Table.SERVICES, request.getServiceId()) instanceof Service service
                ? service.getSpec().getTask()
                : asked;
        return request.toBuilder()
                .setSpec(request.getSpec().toBuilder().setTask(TaskCredentials.restored(asked, stored))).build();
    }

    private List<PolicyFinding> other(StoreAccess fork, TrialRequest request) {
        if (request.hasCreateService() || request.hasUpdateService()) {
            throw Refusal.invalid("a service is planned with create_service or update_service, not with other")
                    .exception();
        }
        if (viewer && !request.getUpdateSecret().getSpec().getData().isEmpty()) {
            throw Refusal.denied("a viewer cannot plan a change of a secret's data; ask an operator").exception();
        }
        TrialResponse response = trialCalls.apply(fork).run(request);
        if (!response.getRefusal().isEmpty()) {
            throw Refusal.precondition(response.getRefusal()).exception();
        }
        return response.getFindingsList();
    }

    private static void write(StoreAccess fork, Consumer<Tx> body) {
        fork.store().update(fork.term(), tx -> {
            body.accept(tx);
            return true;
        });
    }

    private static Node.Builder node(View view, String id) {
        if (view.get(Table.NODES, id) instanceof Node node) {
            return node.toBuilder();
        }
        throw Refusal.notFound(Table.NODES.kind(), id).exception();
    }

    private static void fail(Tx tx, String nodeId) {
        Node.Builder node = node(tx, nodeId);
        node.getStatusBuilder().setState(NodeStatus.State.DOWN);
        tx.update(Table.NODES, node.build());
    }

    private static void add(Tx tx, AddedNodes added, Ids ids) {
        if (added.getCount() < 1 || added.getCount() > MOST_ADDED_NODES) {
            throw Refusal.invalid("a plan can add 1 to " + MOST_ADDED_NODES + " nodes, not "
                    + Integer.toUnsignedString(added.getCount())).exception();
        }
        Node.Builder model = node(tx, added.getLikeNodeId());
        NodeSpec spec = NodeSpec.newBuilder()
                .setMembership(NodeSpec.Membership.ACCEPTED)
                .setAnnotations(Annotations.newBuilder().putAllLabels(model.getSpec().getAnnotations().getLabelsMap()))
                .build();
        for (int i = 1; i <= added.getCount(); i++) {
            Node.Builder node =
                    Node.newBuilder().setId(ids.next()).setSpec(spec).setDescription(model.getDescription());
            node.getDescriptionBuilder().setHostname("new-" + i);
            node.getStatusBuilder().setState(NodeStatus.State.READY).setAddr(model.getStatus().getAddr());
            tx.create(Table.NODES, node.build());
        }
    }

    private void choose(Tx tx, String strategy) {
        Refusal.raise(StrategyWeight.problem(strategy).map(Refusal::invalid));
        for (StrategyWeight part : StrategyWeight.parse(strategy)) {
            if (!placement.strategies().contains(part.name())) {
                throw Refusal.invalid("strategy " + part.name() + " is not installed; the leader has "
                        + String.join(", ", placement.strategies())).exception();
            }
        }
        for (Cluster cluster : tx.find(Table.CLUSTERS, By.ALL)) {
            Cluster.Builder changed = cluster.toBuilder();
            changed.getSpecBuilder().getAnnotationsBuilder().putLabels(STRATEGY_LABEL, strategy);
            tx.update(Table.CLUSTERS, changed.build());
        }
    }
}
