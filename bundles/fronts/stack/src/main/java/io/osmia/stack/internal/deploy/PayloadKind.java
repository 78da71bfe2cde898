package io.osmia.stack.internal.deploy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.trial.Trial;
import io.osmia.stack.StackChange;
import io.osmia.wire.KnownTexts;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.Annotations;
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
import java.util.Map;

/** The calls for secrets and for configs. Both kinds have the form of a secret here. */
public enum PayloadKind {

    SECRET {
        @Override
        public List<Secret> list(OsmiaClient client, String namePrefix, Map<String, String> labels) {
            return client.control().listSecrets(ListSecretsRequest.newBuilder()
                    .setFilters(ListSecretsRequest.Filters.newBuilder().addAllNamePrefixes(prefixes(namePrefix))
                            .putAllLabels(labels))
                    .build()).getSecretsList();
        }

        /**
         * Managers never give the data out, but they refuse other data before they look at the version. No object has the version
         * zero, so this update writes nothing, even with a manager that has no trials.
         */
        @Override
        boolean hasData(OsmiaClient client, Trial trial, Secret stored, ByteString data) {
            UpdateSecretRequest update = UpdateSecretRequest.newBuilder()
                    .setSecretId(stored.getId())
                    .setSecretVersion(Version.getDefaultInstance())
                    .setSpec(stored.getSpec().toBuilder().setData(data))
                    .build();
            return trial.run(TrialRequest.newBuilder().setUpdateSecret(update).build())
                    .map(response -> KnownTexts.refusal(response.getRefusal()).code() == RefusalCode.STALE_VERSION)
                    .orElseGet(() -> isStale(client, update));
        }

        private boolean isStale(OsmiaClient client, UpdateSecretRequest update) {
            try {
                client.control().updateSecret(update);
                throw new IllegalStateException("the manager has accepted an update of version zero");
            } catch (StatusRuntimeException e) {
                if (!RefusalCode.STALE_VERSION.is(e) && e.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
                    throw e;
                }
                return RefusalCode.STALE_VERSION.is(e);
            }
        }

        @Override
        TrialRequest.Builder create(SecretSpec spec) {
            return TrialRequest.newBuilder().setCreateSecret(CreateSecretRequest.newBuilder().setSpec(spec));
        }

        @Override
        TrialRequest.Builder relabel(Secret stored, Annotations annotations) {
            return TrialRequest.newBuilder()
                    .setUpdateSecret(UpdateSecretRequest.newBuilder().setSecretId(stored.getId())
                            .setSecretVersion(stored.getMeta().getVersion())
                            .setSpec(SecretSpec.newBuilder().setAnnotations(annotations)));
        }

        @Override
        TrialRequest.Builder remove(String id) {
            return TrialRequest.newBuilder().setRemoveSecret(RemoveSecretRequest.newBuilder().setSecretId(id));
        }
    },

    CONFIG {
        @Override
        public List<Secret> list(OsmiaClient client, String namePrefix, Map<String, String> labels) {
            return client.control().listConfigs(ListConfigsRequest.newBuilder()
                    .setFilters(ListConfigsRequest.Filters.newBuilder().addAllNamePrefixes(prefixes(namePrefix))
                            .putAllLabels(labels))
                    .build()).getConfigsList().stream()
                    .map(config -> Secret.newBuilder().setId(config.getId()).setMeta(config.getMeta())
                            .setSpec(SecretSpec.newBuilder()
                                    .setAnnotations(config.getSpec().getAnnotations())
                                    .setData(config.getSpec().getData())
                                    .setTemplating(config.getSpec().getTemplating()))
                            .build())
                    .toList();
        }

        @Override
        boolean hasData(OsmiaClient client, Trial trial, Secret stored, ByteString data) {
            return stored.getSpec().getData().equals(data);
        }

        @Override
        TrialRequest.Builder create(SecretSpec spec) {
            ConfigSpec.Builder config =
                    ConfigSpec.newBuilder().setAnnotations(spec.getAnnotations()).setData(spec.getData());
            if (spec.hasTemplating()) {
                config.setTemplating(spec.getTemplating());
            }
            return TrialRequest.newBuilder().setCreateConfig(CreateConfigRequest.newBuilder().setSpec(config));
        }

        @Override
        TrialRequest.Builder relabel(Secret stored, Annotations annotations) {
            return TrialRequest.newBuilder()
                    .setUpdateConfig(UpdateConfigRequest.newBuilder().setConfigId(stored.getId())
                            .setConfigVersion(stored.getMeta().getVersion())
                            .setSpec(ConfigSpec.newBuilder().setAnnotations(annotations)));
        }

        @Override
        TrialRequest.Builder remove(String id) {
            return TrialRequest.newBuilder().setRemoveConfig(RemoveConfigRequest.newBuilder().setConfigId(id));
        }
    };

    /** @param namePrefix empty for any name */
    public abstract List<Secret> list(OsmiaClient client, String namePrefix, Map<String, String> labels);

    abstract boolean hasData(OsmiaClient client, Trial trial, Secret stored, ByteString data);

    abstract TrialRequest.Builder create(SecretSpec spec);

    abstract TrialRequest.Builder relabel(Secret stored, Annotations annotations);

    abstract TrialRequest.Builder remove(String id);

    public StackChange removal(Secret stored) {
        return new StackChange(stored.getSpec().getAnnotations().getName(), "", remove(stored.getId()));
    }

    private static List<String> prefixes(String prefix) {
        return prefix.isEmpty() ? List.of() : List.of(prefix);
    }
}
