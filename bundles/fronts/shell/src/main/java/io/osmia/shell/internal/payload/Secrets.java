package io.osmia.shell.internal.payload;

import com.google.protobuf.ByteString;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Summary;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.Meta;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.UpdateSecretRequest;
import java.util.List;
import java.util.Optional;

/** The calls for secrets, whose payload a manager never returns (rule 1.7.3). */
final class Secrets implements PayloadKind<Secret> {

    @Override
    public String id(Secret secret) {
        return secret.getId();
    }

    @Override
    public Meta meta(Secret secret) {
        return secret.getMeta();
    }

    @Override
    public Annotations annotations(Secret secret) {
        return secret.getSpec().getAnnotations();
    }

    @Override
    public Secret find(NodeConnection session, String given) {
        return session.client().secrets().get(given);
    }

    @Override
    public List<Secret> list(NodeConnection session) {
        return session.control().listSecrets(ListSecretsRequest.getDefaultInstance()).getSecretsList();
    }

    @Override
    public String create(
            NodeConnection session, Annotations annotations, ByteString data, Optional<Driver> templating) {
        SecretSpec.Builder spec = SecretSpec.newBuilder().setAnnotations(annotations).setData(data);
        templating.ifPresent(spec::setTemplating);
        return create(session, spec.build());
    }

    static String create(NodeConnection session, SecretSpec spec) {
        return session.control()
                .createSecret(CreateSecretRequest.newBuilder().setSpec(spec).build())
                .getSecret()
                .getId();
    }

    @Override
    public void update(NodeConnection session, Secret secret, Annotations annotations) {
        session.control()
                .updateSecret(UpdateSecretRequest.newBuilder()
                        .setSecretId(secret.getId())
                        .setSecretVersion(secret.getMeta().getVersion())
                        .setSpec(secret.getSpec().toBuilder().setAnnotations(annotations))
                        .build());
    }

    @Override
    public void remove(NodeConnection session, String id) {
        session.control()
                .removeSecret(RemoveSecretRequest.newBuilder().setSecretId(id).build());
    }

    @Override
    public List<String> extraColumns() {
        return List.of("Driver");
    }

    @Override
    public List<String> extraCells(Secret secret) {
        return List.of(secret.getSpec().getDriver().getName());
    }

    @Override
    public void describe(Secret secret, Summary summary) {
        summary.optional("Template Driver", secret.getSpec().getTemplating().getName());
        summary.optional("Driver", secret.getSpec().getDriver().getName());
    }

    @Override
    public String text(Secret secret) {
        return "";
    }
}
