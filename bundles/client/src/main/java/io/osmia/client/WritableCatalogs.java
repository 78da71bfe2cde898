package io.osmia.client;

import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.RemoveConfigRequest;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.RemoveVolumeRequest;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.UpdateConfigRequest;
import io.osmia.wire.swarmkit.UpdateSecretRequest;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSpec;

/** Binds {@link WritableCatalog} to the calls of each kind of object. */
final class WritableCatalogs {

    private WritableCatalogs() {}

    static WritableCatalog<Secret, SecretSpec> secrets(OsmiaClient client) {
        Writes<Secret, SecretSpec> writes = new Writes<>(client, Catalogs::secrets, Secret::getSpec,
                spec -> spec.toBuilder().clearData().build());
        return new WritableCatalog<>(client, Catalogs::secrets,
                spec -> writes.create(spec.getAnnotations().getName(), spec,
                        () -> client.control().createSecret(CreateSecretRequest.newBuilder().setSpec(spec).build())
                                .getSecret()),
                (reference, change) -> writes.update(reference, change,
                        (secret, spec) -> client.control().updateSecret(UpdateSecretRequest.newBuilder()
                                .setSecretId(secret.getId())
                                .setSecretVersion(secret.getMeta().getVersion())
                                .setSpec(spec)
                                .build()).getSecret()),
                reference -> writes.remove(reference,
                        id -> client.control().removeSecret(RemoveSecretRequest.newBuilder().setSecretId(id).build())));
    }

    static WritableCatalog<Config, ConfigSpec> configs(OsmiaClient client) {
        Writes<Config, ConfigSpec> writes = new Writes<>(client, Catalogs::configs, Config::getSpec);
        return new WritableCatalog<>(client, Catalogs::configs,
                spec -> writes.create(spec.getAnnotations().getName(), spec,
                        () -> client.control().createConfig(CreateConfigRequest.newBuilder().setSpec(spec).build())
                                .getConfig()),
                (reference, change) -> writes.update(reference, change,
                        (config, spec) -> client.control().updateConfig(UpdateConfigRequest.newBuilder()
                                .setConfigId(config.getId())
                                .setConfigVersion(config.getMeta().getVersion())
                                .setSpec(spec)
                                .build()).getConfig()),
                reference -> writes.remove(reference,
                        id -> client.control().removeConfig(RemoveConfigRequest.newBuilder().setConfigId(id).build())));
    }

    static WritableCatalog<Volume, VolumeSpec> volumes(OsmiaClient client) {
        Writes<Volume, VolumeSpec> writes = new Writes<>(client, Catalogs::volumes, Volume::getSpec);
        return new WritableCatalog<>(client, Catalogs::volumes,
                spec -> writes.create(spec.getAnnotations().getName(), spec,
                        () -> client.control().createVolume(CreateVolumeRequest.newBuilder().setSpec(spec).build())
                                .getVolume()),
                (reference, change) -> writes.update(reference, change,
                        (volume, spec) -> client.control().updateVolume(UpdateVolumeRequest.newBuilder()
                                .setVolumeId(volume.getId())
                                .setVolumeVersion(volume.getMeta().getVersion())
                                .setSpec(spec)
                                .build()).getVolume()),
                reference -> writes.remove(reference,
                        id -> client.control().removeVolume(RemoveVolumeRequest.newBuilder().setVolumeId(id).build())));
    }
}
