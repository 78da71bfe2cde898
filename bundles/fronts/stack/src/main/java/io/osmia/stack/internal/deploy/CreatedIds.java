package io.osmia.stack.internal.deploy;

import io.osmia.model.SpecReferences;
import io.osmia.stack.StackChange;
import io.osmia.wire.osmia.TrialRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Replaces provisional ids by the ids of the objects that earlier changes have created. */
final class CreatedIds {

    private final Map<String, String> ids = new HashMap<>();

    void put(StackChange change, String id) {
        ids.put(change.provisionalId(), id);
    }

    TrialRequest request(StackChange change) {
        return withIds(change, id -> ids.getOrDefault(id, id));
    }

    /** Real ids have no blanks. */
    boolean knowsReferencesOf(StackChange change) {
        return request(change).equals(withIds(change, id -> id.contains(" ") ? ids.getOrDefault(id, "") : id));
    }

    private static TrialRequest withIds(StackChange change, UnaryOperator<String> real) {
        TrialRequest.Builder request = change.request().toBuilder();
        if (request.hasCreateService()) {
            request.getCreateServiceBuilder()
                    .setSpec(SpecReferences.withIds(request.getCreateService().getSpec(), real));
        } else if (request.hasUpdateService()) {
            request.getUpdateServiceBuilder()
                    .setSpec(SpecReferences.withIds(request.getUpdateService().getSpec(), real));
        }
        return request.build();
    }
}
