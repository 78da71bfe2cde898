package io.osmia.stack.internal.deploy;

import io.osmia.client.OsmiaClient;
import io.osmia.model.SpecReferences;
import io.osmia.stack.StackChange;
import io.osmia.wire.osmia.TrialRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Replaces provisional ids by the ids of the objects that earlier changes have created. */
public final class CreatedIds {

    private final Map<String, String> ids = new HashMap<>();

    void put(StackChange change, String id) {
        ids.put(change.provisionalId(), id);
    }

    TrialRequest request(StackChange change) {
        return withIds(change, id -> ids.getOrDefault(id, id));
    }

    /** Looks the objects up by the names in their provisional ids. */
    public static TrialRequest stored(StackChange change, OsmiaClient client) {
        return withIds(change, id -> {
            String[] words = id.split(" ", 3);
            return words.length < 3 ? id : switch (words[1]) {
                case "network" -> client.networks().get(words[2]).getId();
                case "secret" -> client.secrets().get(words[2]).getId();
                default -> client.configs().get(words[2]).getId();
            };
        });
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
