package io.osmia.client.trial;

import com.google.protobuf.Message;
import io.osmia.client.Catalog;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.RemoveConfigRequest;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.UpdateConfigRequest;
import io.osmia.wire.swarmkit.UpdateSecretRequest;
import io.osmia.wire.swarmkit.Version;
import java.util.List;

/** The requests for secrets and for configs. A config has the fields of a secret but the driver, so callers use that form for both. */
public enum PayloadKind {
    SECRET, CONFIG;

    /** @param object a secret or a config */
    public static Secret asSecret(Message object) {
        return object instanceof Config config
                ? Secret.newBuilder().setId(config.getId()).setMeta(config.getMeta())
                        .setSpec(asSecretSpec(config.getSpec())).build()
                : (Secret) object;
    }

    public static SecretSpec asSecretSpec(ConfigSpec config) {
        SecretSpec.Builder spec =
                SecretSpec.newBuilder().setAnnotations(config.getAnnotations()).setData(config.getData());
        return (config.hasTemplating() ? spec.setTemplating(config.getTemplating()) : spec).build();
    }

    private static ConfigSpec.Builder asConfig(SecretSpec secret) {
        ConfigSpec.Builder spec =
                ConfigSpec.newBuilder().setAnnotations(secret.getAnnotations()).setData(secret.getData());
        return secret.hasTemplating() ? spec.setTemplating(secret.getTemplating()) : spec;
    }

    public Catalog<? extends Message> catalog(OsmiaClient client) {
        return this == SECRET ? client.secrets() : client.configs();
    }

    /** The objects in their own form. */
    public List<? extends Message> list(OsmiaClient client, ListSecretsRequest.Filters.Builder filters) {
        if (this == SECRET) {
            return client.control().listSecrets(ListSecretsRequest.newBuilder().setFilters(filters).build())
                    .getSecretsList();
        }
        return client.control()
                .listConfigs(ListConfigsRequest.newBuilder().setFilters(ListConfigsRequest.Filters.newBuilder()
                        .addAllIdPrefixes(filters.getIdPrefixesList())
                        .addAllNames(filters.getNamesList())
                        .addAllNamePrefixes(filters.getNamePrefixesList())
                        .putAllLabels(filters.getLabelsMap())).build())
                .getConfigsList();
    }

    public TrialRequest.Builder create(SecretSpec spec) {
        return this == SECRET
                ? TrialRequest.newBuilder().setCreateSecret(CreateSecretRequest.newBuilder().setSpec(spec))
                : TrialRequest.newBuilder().setCreateConfig(CreateConfigRequest.newBuilder().setSpec(asConfig(spec)));
    }

    public TrialRequest.Builder update(String id, Version version, SecretSpec spec) {
        return this == SECRET
                ? TrialRequest.newBuilder().setUpdateSecret(
                        UpdateSecretRequest.newBuilder().setSecretId(id).setSecretVersion(version).setSpec(spec))
                : TrialRequest.newBuilder().setUpdateConfig(UpdateConfigRequest.newBuilder().setConfigId(id)
                        .setConfigVersion(version).setSpec(asConfig(spec)));
    }

    /** Refused if the object has changed since it was read. */
    public TrialRequest.Builder relabel(Secret stored, Annotations annotations) {
        return update(stored.getId(), stored.getMeta().getVersion(),
                stored.getSpec().toBuilder().setAnnotations(annotations).build());
    }

    public TrialRequest.Builder remove(String id) {
        return this == SECRET
                ? TrialRequest.newBuilder().setRemoveSecret(RemoveSecretRequest.newBuilder().setSecretId(id))
                : TrialRequest.newBuilder().setRemoveConfig(RemoveConfigRequest.newBuilder().setConfigId(id));
    }
}
