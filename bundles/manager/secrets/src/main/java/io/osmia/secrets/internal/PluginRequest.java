package io.osmia.secrets.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.api.secrets.RequestingTask;
import io.osmia.api.secrets.SecretRequest;
import java.util.List;
import java.util.Map;

/** The request to a secret driver, with the data of the task (rule 9.5.1). Empty fields are omitted. */
final class PluginRequest {

    private final JsonObject json = new JsonObject();

    private PluginRequest() {}

    static JsonObject of(SecretRequest secret, RequestingTask task) {
        PluginRequest request = new PluginRequest()
                .text("SecretName", secret.name())
                .texts("SecretLabels", secret.labels())
                .text("ServiceHostname", task.hostname())
                .text("ServiceName", task.serviceName())
                .text("ServiceID", task.serviceId())
                .texts("ServiceLabels", task.serviceLabels())
                .text("TaskID", task.id())
                .text("TaskName", task.name())
                .text("TaskImage", task.image())
                .text("NodeID", task.nodeId());
        task.endpoint().ifPresent(endpoint -> request.json.add("ServiceEndpointSpec", endpoint(endpoint)));
        return request.json;
    }

    private static JsonObject endpoint(RequestingTask.Endpoint spec) {
        JsonObject endpoint = new PluginRequest().number("Mode", spec.roundRobin() ? 1 : 0).json;
        if (!spec.ports().isEmpty()) {
            JsonArray ports = new JsonArray();
            for (RequestingTask.PublishedPort port : spec.ports()) {
                ports.add(new PluginRequest()
                        .text("Name", port.name())
                        .number("Protocol", List.of("TCP", "UDP", "SCTP").indexOf(port.protocol()))
                        .number("TargetPort", port.target())
                        .number("PublishedPort", port.published())
                        .number("PublishMode", port.hostMode() ? 1 : 0).json);
            }
            endpoint.add("Ports", ports);
        }
        return endpoint;
    }

    private PluginRequest text(String name, String value) {
        if (!value.isEmpty()) {
            json.addProperty(name, value);
        }
        return this;
    }

    private PluginRequest number(String name, int value) {
        if (value != 0) {
            json.addProperty(name, value);
        }
        return this;
    }

    private PluginRequest texts(String name, Map<String, String> values) {
        if (!values.isEmpty()) {
            JsonObject object = new JsonObject();
            values.forEach(object::addProperty);
            json.add(name, object);
        }
        return this;
    }
}
