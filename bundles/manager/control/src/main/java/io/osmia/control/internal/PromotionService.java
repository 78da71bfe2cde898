package io.osmia.control.internal;

import io.grpc.BindableService;
import io.osmia.control.UnaryService;
import io.osmia.control.calls.PromotionCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.wire.osmia.PromotionsGrpc;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** {@code osmia.v1.Promotions}, on the leader. */
@Component(service = BindableService.class)
public final class PromotionService extends UnaryService {

    @Activate
    public PromotionService(
            @Reference Leadership leadership, @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        super(PromotionsGrpc.getServiceDescriptor());
        PromotionCalls calls = new PromotionCalls(new StoreAccess(store, leadership.term(), clock, ids));
        serve(PromotionsGrpc.getPromoteServiceMethod(), calls::promote);
        serve(PromotionsGrpc.getListStagedUpdatesMethod(), calls::list);
    }
}
