package io.osmia.drivers.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.store.Names;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.util.Map;

/** The request to a secret driver, with the data of the task (rule 9.5.1). Empty fields are omitted. */
final class SecretRequest {

    private final JsonObject json = new JsonObject();

    private SecretRequest() {}

    static JsonObject of(Secret secret, Task task) {
        SecretRequest request = new SecretRequest()
                .text("SecretName", secret.getSpec().getAnnotations().getName())
                .texts("SecretLabels", secret.getSpec().getAnnotations().getLabelsMap())
                .text("ServiceHostname", task.getSpec().getContainer().getHostname())
                .text("ServiceName", task.getServiceAnnotations().getName())
                .text("ServiceID", task.getServiceId())
                .texts("ServiceLabels", task.getServiceAnnotations().getLabelsMap())
                .text("TaskID", task.getId())
                .text("TaskName", Names.taskName(task))
                .text("TaskImage", task.getSpec().getContainer().getImage())
                .text("NodeID", task.getNodeId());
        if (task.getEndpoint().hasSpec()) {
            request.json.add("ServiceEndpointSpec", endpoint(task.getEndpoint().getSpec()));
        }
        return request.json;
    }

    private static JsonObject endpoint(EndpointSpec spec) {
        JsonObject endpoint = new SecretRequest().number("Mode", spec.getModeValue()).json;
        if (spec.getPortsCount() > 0) {
            JsonArray ports = new JsonArray();
            for (PortConfig port : spec.getPortsList()) {
                ports.add(new SecretRequest()
                        .text("Name", port.getName())
                        .number("Protocol", port.getProtocolValue())
                        .number("TargetPort", port.getTargetPort())
                        .number("PublishedPort", port.getPublishedPort())
                        .number("PublishMode", port.getPublishModeValue()).json);
            }
            endpoint.add("Ports", ports);
        }
        return endpoint;
    }

    private SecretRequest text(String name, String value) {
        if (!value.isEmpty()) {
            json.addProperty(name, value);
        }
        return this;
    }

    private SecretRequest number(String name, int value) {
        if (value != 0) {
            json.addProperty(name, value);
        }
        return this;
    }

    private SecretRequest texts(String name, Map<String, String> values) {
        if (!values.isEmpty()) {
            JsonObject object = new JsonObject();
            values.forEach(object::addProperty);
            json.add(name, object);
        }
        return this;
    }
}
