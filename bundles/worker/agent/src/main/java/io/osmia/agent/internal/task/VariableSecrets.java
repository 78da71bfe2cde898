package io.osmia.agent.internal.task;

import com.google.protobuf.ByteString;
import io.osmia.api.executor.ExecutorException;
import io.osmia.model.SecretVariables;
import io.osmia.templates.Lookup;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.SecretReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts secrets into the variables of a task (rule 9.6.6). */
final class VariableSecrets {

    private VariableSecrets() {}

    /** @throws ExecutorException temporary, while the node lacks a value */
    static Lookup values(ContainerSpec template, String taskId, PayloadCache payloads) throws ExecutorException {
        Map<String, byte[]> values = new HashMap<>();
        for (String name : SecretVariables.names(template.getEnvList())) {
            if (SecretVariables.find(template.getSecretsList(), name).orElse(null) instanceof SecretReference secret) {
                ByteString value = payloads.value(secret, taskId);
                // The error of an engine would quote the value.
                if (value.toStringUtf8().indexOf(0) >= 0) {
                    throw ExecutorException.permanent("secret " + secret.getSecretName()
                            + " has a zero byte, which no environment variable can hold; read its file instead");
                }
                values.put(name, withoutLineEnds(value).toByteArray());
            }
        }
        return name -> Optional.ofNullable(values.get(name));
    }

    private static ByteString withoutLineEnds(ByteString value) {
        int end = value.size();
        while (end > 0 && (value.byteAt(end - 1) == '\n' || value.byteAt(end - 1) == '\r')) {
            end--;
        }
        return value.substring(0, end);
    }

    /** The spec for a workload that does not start any more, and must not wait for a manager or a provider. */
    static ContainerSpec withoutVariables(ContainerSpec template) {
        return template.toBuilder().clearEnv()
                .addAllEnv(
                        template.getEnvList().stream().filter(entry -> SecretVariables.names(entry).isEmpty()).toList())
                .build();
    }

    /** The spec for an executor that cannot make files: the secrets of variables have none. */
    static ContainerSpec withoutFiles(ContainerSpec template, ContainerSpec container) {
        List<SecretReference> files = new ArrayList<>(container.getSecretsList());
        SecretVariables.names(template.getEnvList())
                .forEach(name -> SecretVariables.find(template.getSecretsList(), name).ifPresent(files::remove));
        return container.toBuilder().clearSecrets().addAllSecrets(files).build();
    }

    /** Adds the label by which the proxy to the engine hides the values. */
    static ContainerSpec labelled(ContainerSpec template, ContainerSpec container) {
        List<String> variables = template.getEnvList().stream().filter(entry -> !SecretVariables.names(entry).isEmpty())
                .map(entry -> entry.split("=", 2)[0]).toList();
        return variables.isEmpty() ? container
                : container.toBuilder().putLabels(SecretVariables.LABEL, String.join("=", variables)).build();
    }
}
