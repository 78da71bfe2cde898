package io.osmia.store;

import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.wire.osmia.Alert;
import io.osmia.wire.swarmkit.Secret;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Each alert is the value of an internal secret, because its address may contain a token. Clients cannot choose such a name. */
public final class StoredAlerts {

    private static final String PREFIX = "alert/";

    private StoredAlerts() {}

    /** By the ids of their secrets. */
    public static SortedMap<String, Alert> all(View view) {
        SortedMap<String, Alert> all = new TreeMap<>();
        for (Secret secret : view.find(Table.SECRETS, By.namePrefix(PREFIX))) {
            try {
                all.put(secret.getId(), Alert.parseFrom(secret.getSpec().getData()));
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("secret " + secret.getId() + " holds no alert", e);
            }
        }
        return all;
    }

    public static List<String> ids(View view) {
        return view.find(Table.SECRETS, By.namePrefix(PREFIX)).stream().map(Secret::getId).toList();
    }

    public static void create(Tx tx, String id, Alert alert) {
        Secret.Builder secret = Secret.newBuilder().setId(id).setInternal(true);
        secret.getSpecBuilder().setData(alert.toByteString()).getAnnotationsBuilder().setName(PREFIX + alert.getName());
        tx.create(Table.SECRETS, secret.build());
    }
}
