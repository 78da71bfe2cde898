package io.osmia.stack.internal.deploy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.trial.ControlRequests;
import io.osmia.client.trial.PayloadKind;
import io.osmia.client.trial.Trial;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.spec.StackSpecs.Declared;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the secrets or the configs of a deployment. Their data cannot be changed, so other data gets a new version: {@code NAME.v2},
 * {@code NAME.v3} and so on. The name has no hash of the data, from which a viewer could guess a password.
 */
public final class Payloads {

    /** An object as services refer to it. */
    record Reference(String id, String name) {}

    private static final int LONGEST_BASE = 56;

    private final PayloadKind kind;
    private final OsmiaClient client;
    private final Namespace namespace;
    private final Map<String, Reference> chosen = new HashMap<>();
    private final List<StackChange> changes = new ArrayList<>();
    private final List<Secret> otherVersions = new ArrayList<>();

    Payloads(PayloadKind kind, OsmiaClient client, Namespace namespace) {
        this.kind = kind;
        this.client = client;
        this.namespace = namespace;
    }

    void choose(Declared<SecretSpec> wanted, Trial trial) {
        String base = wanted.name().substring(0, Math.min(LONGEST_BASE, wanted.name().length()));
        List<Secret> similar = kind.list(client, ListSecretsRequest.Filters.newBuilder().addNamePrefixes(base))
                .stream().map(PayloadKind::asSecret).toList();
        if (wanted.external()) {
            Secret found = similar.stream().filter(stored -> name(stored).equals(wanted.name())).findFirst()
                    .orElseThrow(() -> wanted.source().problem("the external " + Value.word(kind) + " " + wanted.name()
                            + " does not exist; create it with 'osmia " + Value.word(kind) + " create'"));
            chosen.put(wanted.name(), new Reference(found.getId(), wanted.name()));
            return;
        }
        List<Secret> versions = similar.stream()
                .filter(stored -> stored.getSpec().getAnnotations()
                        .getLabelsOrDefault(Namespace.VERSION_LABEL, name(stored)).equals(wanted.name()))
                .sorted(Comparator.comparing((Secret stored) -> Times.of(stored.getMeta().getCreatedAt())).reversed())
                .toList();
        Optional<Secret> same = versions.stream().filter(stored -> isSame(stored, wanted.spec(), trial)).findFirst();
        String name = same.map(Payloads::name)
                .orElse(versions.isEmpty() ? wanted.name() : base + ".v" + nextNumber(base, similar));
        Annotations.Builder annotations = wanted.spec().getAnnotations().toBuilder().setName(name);
        if (!name.equals(wanted.name())) {
            annotations.putLabels(Namespace.VERSION_LABEL, wanted.name());
        }
        String origin = wanted.source().position();
        if (same.isEmpty()) {
            changes.add(new StackChange(name, origin,
                    kind.create(wanted.spec().toBuilder().setAnnotations(annotations).build())));
        } else if (!same.get().getSpec().getAnnotations().getLabelsMap().equals(annotations.getLabelsMap())) {
            changes.add(new StackChange(name, origin, kind.relabel(same.get(), annotations.build())));
        }
        chosen.put(wanted.name(),
                new Reference(same.map(Secret::getId).orElseGet(() -> changes.getLast().provisionalId()), name));
        versions.stream().filter(stored -> namespace.owns(stored.getSpec().getAnnotations()))
                .forEach(otherVersions::add);
    }

    private boolean isSame(Secret stored, SecretSpec wanted, Trial trial) {
        return stored.getSpec().getDriver().equals(wanted.getDriver())
                && stored.getSpec().getTemplating().equals(wanted.getTemplating())
                && (wanted.hasDriver() || hasData(trial, stored, wanted.getData()));
    }

    /**
     * Managers never give out the data of a secret, but they refuse other data before they look at the version. No object has
     * the version zero, so this update writes nothing, even with a manager that has no trials.
     */
    private boolean hasData(Trial trial, Secret stored, ByteString data) {
        if (kind == PayloadKind.CONFIG) {
            return stored.getSpec().getData().equals(data);
        }
        TrialRequest update = kind.update(stored.getId(), Version.getDefaultInstance(),
                stored.getSpec().toBuilder().setData(data).build()).build();
        return trial.run(update).map(RefusalReason::of)
                .orElseGet(() -> refusal(update)).code() == RefusalCode.STALE_VERSION;
    }

    private RefusalReason refusal(TrialRequest update) {
        try {
            ControlRequests.write(client, update.toBuilder());
            throw new IllegalStateException("the manager has accepted an update of version zero");
        } catch (StatusRuntimeException e) {
            if (!RefusalCode.STALE_VERSION.is(e) && e.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
                throw e;
            }
            return RefusalReason.of(e);
        }
    }

    public static StackChange removal(PayloadKind kind, Secret stored) {
        return new StackChange(name(stored), "", kind.remove(stored.getId()));
    }

    private static long nextNumber(String base, List<Secret> similar) {
        return 1 + similar.stream().map(stored -> name(stored).substring(base.length()))
                .filter(suffix -> suffix.matches("\\.v[0-9]{1,6}"))
                .mapToLong(suffix -> Long.parseLong(suffix.substring(2)))
                .max()
                .orElse(1);
    }

    private static String name(Secret stored) {
        return stored.getSpec().getAnnotations().getName();
    }

    /** @param declared the name that the files give it */
    Reference get(String declared) {
        return Objects.requireNonNull(chosen.get(declared));
    }

    List<StackChange> changes() {
        return changes;
    }

    /** The versions of the stack's own objects that this deployment does not use. */
    List<Secret> otherVersions() {
        Set<String> used = chosen.values().stream().map(Reference::id).collect(Collectors.toSet());
        return otherVersions.stream().filter(stored -> !used.contains(stored.getId())).toList();
    }
}
