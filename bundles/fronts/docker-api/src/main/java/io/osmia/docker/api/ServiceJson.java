package io.osmia.docker.api;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.json.Json;
import io.osmia.docker.api.json.SpecMerge;
import io.osmia.http.HttpException;
import io.osmia.settings.DockerUpdate;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ReplicatedJob;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.concurrent.ThreadLocalRandom;

/** The rules for reading the spec of a service that the table of shapes cannot express. */
final class ServiceJson {

    private static final int LONGEST_NAME_STEM = 40;

    private ServiceJson() {}

    /** The spec with Docker's defaults, which are not the zero values of the protocol. */
    static ServiceSpec read(JsonObject json) throws HttpException {
        ServiceSpec.Builder spec = DockerJson.read(json, ServiceSpec.getDefaultInstance()).toBuilder();
        JsonElement task = Json.at(json, "TaskTemplate");
        String runtime = Json.textAt(task, "Runtime");
        if (!runtime.isEmpty() && !runtime.equals("container")) {
            throw new HttpException(400, "unsupported runtime " + runtime + "; this API makes services of containers");
        }
        if (Json.at(task, "ContainerSpec").isJsonNull()) {
            throw new HttpException(400, "mismatched Runtime and *Spec fields: TaskTemplate needs a ContainerSpec");
        }
        if (spec.getTask().hasRestart() && Json.textAt(task, "RestartPolicy", "Condition").isEmpty()) {
            spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.ANY);
        }
        // The place of networks before API 1.25, which Python's client still uses.
        if (spec.getTask().getNetworksCount() == 0 && spec.getNetworksCount() > 0) {
            ServiceSettings.OLD_NETWORKS.set(spec, "true");
            spec.getTaskBuilder().addAllNetworks(spec.getNetworksList());
        }
        addModeDefaults(spec.clearNetworks(), Json.at(json, "Mode"));
        return spec.build();
    }

    private static void addModeDefaults(ServiceSpec.Builder spec, JsonElement mode) {
        if (spec.hasReplicatedJob()) {
            ReplicatedJob.Builder job = spec.getReplicatedJobBuilder();
            if (Json.at(mode, "ReplicatedJob", "MaxConcurrent").isJsonNull()) {
                job.setMaxConcurrent(1);
            }
            if (Json.at(mode, "ReplicatedJob", "TotalCompletions").isJsonNull()) {
                job.setTotalCompletions(job.getMaxConcurrent());
            }
        } else if (!spec.hasGlobal() && !spec.hasGlobalJob() && Json.at(mode, "Replicated", "Replicas").isJsonNull()) {
            spec.getReplicatedBuilder().setReplicas(1);
        }
    }

    /** The stored spec with the changes of a client that speaks this minor version of the API; see {@link SpecMerge}. */
    static ServiceSpec merge(ServiceSpec stored, ServiceSpec given, int version) throws HttpException {
        ServiceSpec seen = read(DockerJson.echo(DockerView.of(stored), version));
        if (stored.getTask().hasGeneric() && !seen.getTask().getContainer().equals(given.getTask().getContainer())) {
            throw new HttpException(400, "service " + stored.getAnnotations().getName() + " runs on the executor "
                    + stored.getTask().getGeneric().getKind() + "; change its program with 'osmia service update'");
        }
        return SpecMerge.of(stored, seen, given);
    }

    /** The merged spec as it is submitted for this request. */
    static ServiceSpec forUpdate(ServiceSpec merged, JsonObject json, ServiceSpec stored) {
        return DockerUpdate.of(merged, !Json.at(json, "Mode", "Replicated", "Replicas").isJsonNull(), stored);
    }

    /** The last part of the image's name and a random suffix, such as {@code redis_k3x9q}. */
    static String inventName(String image) {
        String repository = image.split("@", 2)[0];
        String stem =
                repository.substring(repository.lastIndexOf('/') + 1).split(":", 2)[0].replaceAll("[^a-z0-9]", "");
        return (stem.isEmpty() ? "service" : stem.substring(0, Math.min(stem.length(), LONGEST_NAME_STEM))) + "_"
                + Integer.toString(ThreadLocalRandom.current().nextInt(1 << 21, 1 << 25), Character.MAX_RADIX);
    }
}
