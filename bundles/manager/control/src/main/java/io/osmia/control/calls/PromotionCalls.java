package io.osmia.control.calls;

import static io.osmia.store.RecordKind.STAGED_UPDATE;
import io.osmia.control.Refusal;
import io.osmia.orchestrator.Staging;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.ListStagedUpdatesRequest;
import io.osmia.wire.osmia.ListStagedUpdatesResponse;
import io.osmia.wire.osmia.PromoteServiceRequest;
import io.osmia.wire.osmia.PromoteServiceResponse;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Calls about canary and blue-green updates (rule 3.16.5). */
public final class PromotionCalls {

    private final StoreAccess store;

    public PromotionCalls(StoreAccess store) {
        this.store = store;
    }

    public PromoteServiceResponse promote(PromoteServiceRequest request) {
        Service promoted =
                store.write(tx -> promote(tx, StoreAccess.existing(tx, Table.SERVICES, request.getServiceId())));
        return PromoteServiceResponse.newBuilder().setService(promoted).build();
    }

    static Service promote(Tx tx, Service service) {
        StagedUpdate update = STAGED_UPDATE.get(tx, service.getId());
        String name = service.getSpec().getAnnotations().getName();
        if (!Staging.isUnpromoted(update)) {
            throw Refusal
                    .precondition("service " + name + " has no canary or blue-green update that waits for promotion")
                    .exception();
        }
        if (!update.hasSince()) {
            throw Refusal.precondition("not all new tasks of service " + name
                    + " run; wait for them, or roll the service back").exception();
        }
        return Staging.promote(tx, service);
    }

    public ListStagedUpdatesResponse list(ListStagedUpdatesRequest request) {
        View view = store.view();
        List<String> ids =
                store.scope().limited() ? view.find(Table.SERVICES, By.ALL).stream().map(Service::getId).toList()
                        : STAGED_UPDATE.keys(view);
        return ListStagedUpdatesResponse.newBuilder()
                .addAllUpdates(ids.stream().map(id -> STAGED_UPDATE.get(view, id))
                        .filter(update -> !update.getServiceId().isEmpty()).toList())
                .build();
    }

    /** The services whose old set has a spec that meets the condition. */
    static Stream<Service> withOldSet(View view, Predicate<ServiceSpec> condition) {
        return STAGED_UPDATE.keys(view).stream()
                .filter(id -> Staging.hasTwoSets(STAGED_UPDATE.get(view, id)))
                .flatMap(id -> Stream.ofNullable(view.get(Table.SERVICES, id)))
                .filter(service -> condition.test(service.getPreviousSpec()));
    }
}
