package io.osmia.migrations;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.osmia.model.ObjectIds;
import io.osmia.model.Ownership;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Arrays;
import java.util.List;

/** Gives a secret other data, in place or in a copy. Both can be repeated, and return the name of the secret with those data. */
final class SecretRewrites {

    private static final int LONGEST_NAME = 64;

    private SecretRewrites() {}

    /** Whether a service, a task, a volume or a plugin gets the bytes of the secret. */
    static boolean hasOtherUses(View view, Secret secret) {
        String id = secret.getId();
        boolean inService = view.find(Table.SERVICES, By.ALL).stream()
                .anyMatch(service -> mounts(service.getSpec(), id) || mounts(service.getPreviousSpec(), id));
        boolean inVolume = view.find(Table.VOLUMES, By.ALL).stream()
                .flatMap(volume -> volume.getSpec().getSecretsList().stream())
                .anyMatch(reference -> reference.getSecret().equals(id));
        boolean inPlugin = RecordKind.PLUGIN_SETTINGS.keys(view).stream()
                .flatMap(plugin -> RecordKind.PLUGIN_SETTINGS.get(view, plugin).getValuesMap().values().stream())
                .anyMatch(("secret:" + name(secret))::equalsIgnoreCase);
        return inService || inVolume || inPlugin || !view.find(Table.TASKS, By.secret(id)).isEmpty();
    }

    private static boolean mounts(ServiceSpec spec, String id) {
        return spec.getTask().getContainer().getSecretsList().stream()
                .anyMatch(reference -> reference.getSecretId().equals(id));
    }

    static String replace(Tx tx, Secret secret, ByteString data) {
        if (tx.get(Table.SECRETS, secret.getId()) instanceof Secret stored
                && !stored.getSpec().getData().equals(data)) {
            tx.update(Table.SECRETS, stored.toBuilder().setSpec(stored.getSpec().toBuilder().setData(data)).build());
        }
        return name(secret);
    }

    /** The copy belongs to the same stack and team. It gets no other labels, since they may describe the former data. */
    static String copy(Tx tx, Secret secret, ByteString data) {
        SecretSpec.Builder spec = SecretSpec.newBuilder().setData(data);
        String stack = Ownership.stack(secret.getSpec().getAnnotations());
        if (!stack.isEmpty()) {
            spec.getAnnotationsBuilder().putLabels(Ownership.STACK_LABEL, stack);
        }
        for (int number = 1;; number++) {
            String name = nameOfCopy(name(secret), number);
            spec.getAnnotationsBuilder().setName(name);
            List<Secret> taken = tx.find(Table.SECRETS, By.name(name));
            if (taken.isEmpty()) {
                tx.create(Table.SECRETS, Secret.newBuilder().setId(idOfCopy(secret, name)).setSpec(spec).build());
                return name;
            }
            if (taken.getFirst().getId().equals(idOfCopy(secret, name))
                    && taken.getFirst().getSpec().getData().equals(data)) {
                return name;
            }
        }
    }

    private static String nameOfCopy(String original, int number) {
        String suffix = number == 1 ? "-converted" : "-converted-" + number;
        return original.substring(0, Math.min(original.length(), LONGEST_NAME - suffix.length())) + suffix;
    }

    private static String idOfCopy(Secret original, String name) {
        byte[] hash = Hashing.sha256().hashString(original.getId() + " " + name, UTF_8).asBytes();
        return ObjectIds.of(Arrays.copyOf(hash, ObjectIds.BYTES));
    }

    private static String name(Secret secret) {
        return secret.getSpec().getAnnotations().getName();
    }
}
