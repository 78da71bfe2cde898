package io.osmia.control.calls;

import io.grpc.Status;
import io.osmia.control.Redaction;
import io.osmia.control.Refusal;
import io.osmia.control.internal.rules.PayloadRules;
import io.osmia.control.internal.support.SupportedFields;
import io.osmia.control.internal.support.UnsupportedFields;
import io.osmia.secrets.DriverException;
import io.osmia.secrets.SecretDrivers;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.CreateSecretResponse;
import io.osmia.wire.swarmkit.GetSecretRequest;
import io.osmia.wire.swarmkit.GetSecretResponse;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.ListSecretsResponse;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.RemoveSecretResponse;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.UpdateSecretRequest;
import io.osmia.wire.swarmkit.UpdateSecretResponse;
import java.util.Map;
import java.util.Optional;

/** Calls about secrets (rule 1.7). Responses never contain the data. */
public final class SecretCalls {

    private final StoreAccess store;
    private final Payloads<Secret> secrets;

    public SecretCalls(StoreAccess store) {
        this.store = store;
        this.secrets = new Payloads<>(
                store,
                new Payloads.Kind<>(
                        Table.SECRETS,
                        secret -> secret.getSpec().getAnnotations(),
                        secret -> secret.getSpec().getData(),
                        SecretCalls::labelled,
                        By::secret));
    }

    private static Secret labelled(Secret secret, Map<String, String> labels) {
        Secret.Builder changed = secret.toBuilder();
        changed.getSpecBuilder().getAnnotationsBuilder().clearLabels().putAllLabels(labels);
        return changed.build();
    }

    public GetSecretResponse get(GetSecretRequest request) {
        Secret secret = secrets.get(request.getSecretId());
        return GetSecretResponse.newBuilder().setSecret(Redaction.secret(secret)).build();
    }

    public ListSecretsResponse list(ListSecretsRequest request) {
        ListSecretsRequest.Filters filters = request.getFilters();
        return ListSecretsResponse.newBuilder()
                .addAllSecrets(secrets
                        .list(
                                filters.getNamesList(),
                                filters.getNamePrefixesList(),
                                filters.getIdPrefixesList(),
                                filters.getLabelsMap())
                        .filter(secret -> !secret.getInternal())
                        .map(Redaction::secret)
                        .toList())
                .build();
    }

    /** @param drivers the secret drivers of this manager */
    public CreateSecretResponse create(CreateSecretRequest request, SecretDrivers drivers) {
        StoreAccess.need(request.hasSpec());
        Refusal.raise(PayloadRules.check(request.getSpec()));
        Refusal.raise(UnsupportedFields.in(SupportedFields.SECRET, request.getSpec()));
        if (request.getSpec().hasDriver()) {
            Refusal.raise(missing(request.getSpec(), drivers));
        }
        Secret created = secrets.create(Secret.newBuilder()
                .setId(store.ids().next())
                .setSpec(request.getSpec())
                .build());
        return CreateSecretResponse.newBuilder().setSecret(Redaction.secret(created)).build();
    }

    /** Rule 1.7.1. */
    private static Optional<Refusal> missing(SecretSpec spec, SecretDrivers drivers) {
        try {
            drivers.check(spec);
            return Optional.empty();
        } catch (DriverException e) {
            return Optional.of(new Refusal(Status.Code.UNKNOWN, e.getMessage()));
        }
    }

    public UpdateSecretResponse update(UpdateSecretRequest request) {
        Secret updated = secrets.update(
                request.getSecretId(),
                request.hasSecretVersion() && request.hasSpec(),
                request.getSecretVersion(),
                request.getSpec().getAnnotations(),
                request.getSpec().getData());
        return UpdateSecretResponse.newBuilder().setSecret(Redaction.secret(updated)).build();
    }

    public RemoveSecretResponse remove(RemoveSecretRequest request) {
        secrets.remove(request.getSecretId());
        return RemoveSecretResponse.getDefaultInstance();
    }
}
