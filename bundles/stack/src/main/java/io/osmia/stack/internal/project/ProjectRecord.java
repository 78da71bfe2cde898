package io.osmia.stack.internal.project;

import com.google.protobuf.ByteString;
import io.osmia.client.OsmiaClient;
import io.osmia.client.trial.PayloadKind;
import io.osmia.model.ExecutorNeed;
import io.osmia.settings.ProjectFolders;
import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * A config that outlasts the stack, as images and volumes outlast {@code docker compose down}. It has the folder of the project, and
 * the images and adopted volumes of removed services. These are labels, since the data of a config cannot change.
 */
public record ProjectRecord(Namespace namespace, Secret stored) {

    private static final String KEY = "osmia-project";
    private static final String ORIGIN = ProjectFolders.ORIGIN_LABEL;
    private static final String SERVICE = "service.";

    public static ProjectRecord read(OsmiaClient client, Namespace namespace) {
        return new ProjectRecord(namespace,
                PayloadKind.CONFIG.list(client, ListSecretsRequest.Filters.newBuilder().addNames(name(namespace)))
                        .stream().map(PayloadKind::asSecret).findFirst().orElse(Secret.getDefaultInstance()));
    }

    private static String name(Namespace namespace) {
        return namespace.scoped(namespace.serviceKey(KEY));
    }

    private Map<String, String> labels() {
        return stored.getSpec().getAnnotations().getLabelsMap();
    }

    Optional<Origin> origin() {
        return Origin.parse(labels().getOrDefault(ORIGIN, ""));
    }

    /** A spec with only the image and the adopted volumes. Deployers can edit the record, so its readers check both. */
    ServiceSpec removed(String service) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        String[] fields = labels().getOrDefault(SERVICE + service, "").split(";", -1);
        if (fields.length >= 2) {
            spec.getAnnotationsBuilder().putLabels(Namespace.IMAGE_LABEL, fields[0]);
            ServiceSettings.PATCHED.set(spec, fields.length % 2 == 1 ? fields[fields.length - 1] : "");
            ContainerSpec.Builder container = spec.getTaskBuilder().getContainerBuilder().setImage(fields[1]);
            for (int i = 2; i + 1 < fields.length; i += 2) {
                container.addMountsBuilder().setType(Mount.Type.VOLUME).setTarget(fields[i]).setSource(fields[i + 1]);
            }
        }
        return spec.build();
    }

    /** Refuses a volume of another stack, which a deployer may have written into the record for an operator to mount. */
    void requireOwnVolume(String volume, List<LocalData> copies) {
        List<String> slots = copies.stream().filter(copy -> copy.getName().equals(volume))
                .flatMap(copy -> copy.getUsersList().stream()).toList();
        if (!slots.isEmpty() && slots.stream().noneMatch(slot -> slot.startsWith(namespace.scoped("")))) {
            throw new StackException(
                    "config " + name(namespace) + " names the volume " + volume + ", which " + slots.getFirst()
                            + " of another stack uses; correct the config's labels with 'osmia config update'");
        }
    }

    /** The change, if any, that has to precede the removal of these services. */
    public List<StackChange> beforeRemoving(List<ServiceSpec> services) {
        return write(labelsWith(services));
    }

    List<StackChange> beforeDeploying(Origin origin, List<ServiceSpec> removed) {
        Map<String, String> labels = labelsWith(removed);
        labels.put(ORIGIN, origin.text());
        return write(labels);
    }

    private Map<String, String> labelsWith(List<ServiceSpec> removed) {
        Map<String, String> labels = new TreeMap<>(labels());
        for (ServiceSpec spec : removed) {
            if (ServiceSettings.COMPOSE.isSet(spec) && !ExecutorNeed.of(spec.getTask()).hostProcess()) {
                labels.put(SERVICE + spec.getAnnotations().getName(), text(spec));
            }
        }
        return labels;
    }

    private static String text(ServiceSpec spec) {
        StringJoiner fields = new StringJoiner(";")
                .add(spec.getAnnotations().getLabelsOrDefault(Namespace.IMAGE_LABEL, ""))
                .add(spec.getTask().getContainer().getImage());
        for (Mount mount : spec.getTask().getContainer().getMountsList()) {
            if (!AdoptedNames.parse(mount.getSource()).isEmpty()) {
                fields.add(mount.getTarget()).add(mount.getSource());
            }
        }
        ServiceSettings.PATCHED.find(spec).ifPresent(fields::add); // the odd number of fields shows that it is there
        return fields.toString();
    }

    private List<StackChange> write(Map<String, String> labels) {
        if (labels.equals(labels())) {
            return List.of();
        }
        Annotations annotations = Annotations.newBuilder().setName(name(namespace)).putAllLabels(labels)
                .putAllLabels(namespace.filter()).putLabels(Namespace.FOLDER_LABEL, ".").build();
        TrialRequest.Builder request = stored.hasSpec() ? PayloadKind.CONFIG.relabel(stored, annotations)
                : PayloadKind.CONFIG.create(SecretSpec.newBuilder().setAnnotations(annotations)
                        .setData(ByteString.copyFromUtf8("see the labels")).build());
        return List.of(new StackChange(name(namespace), "", request));
    }
}
