package io.osmia.stack.internal.project;

import com.google.common.base.Suppliers;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.EngineReply;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.stack.internal.compose.LongForms;
import io.osmia.stack.internal.deploy.StackDiff;
import io.osmia.stack.internal.mounts.ProjectMounts;
import io.osmia.stack.internal.translate.Builds;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.wire.osmia.ImageSettings;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The steps of one deployment in Compose mode, from the translated document to its changes. */
public final class ProjectDeployment {

    /** The most calls at once while images are chosen. Each choice asks all nodes, and a manager limits a client's open calls. */
    private static final int PARALLEL_CALLS = 48;
    private static final String LABELS = "deploy/labels/";

    private final Project project;
    private final AnonymousVolumes volumes;
    private final OneMachine machine;
    private final List<String> report = new ArrayList<>();
    /** These three are by the key of a service in the cluster. */
    private final Map<String, Value> written = new HashMap<>();
    private final Map<String, ImageChoice> choices = new TreeMap<>();
    private final Map<String, ChosenImage> images = new TreeMap<>();
    private final @Nullable Origin origin;

    /**
     * @param document as the files have it
     * @throws StackException if the stack belongs to another project
     */
    public ProjectDeployment(Project project, Value document) {
        this.project = project;
        this.volumes = new AnonymousVolumes(project);
        this.machine = new OneMachine(project);
        this.origin = project.hasFolder()
                ? Origin.checked(project.folder(), project.record(), project.options(), project.findings())
                : null;
        document.get("services").map()
                .forEach((key, service) -> written.put(project.namespace().serviceKey(key), service));
    }

    /**
     * The document with its images, and with its mounts and services at the places that they have in this cluster.
     *
     * @param deployed the other services only count for the places, and need neither their images nor their external volumes
     */
    public Value place(Value translated, Builds builds, Predicate<Value> deployed) {
        Value services = translated.get("services")
                .changeEach(service -> !deployed.test(service) ? service.byDefault("image", Builds.UNBUILT)
                        : builds.withImage(service, project.options().built(), project.cluster().services(),
                                project.running(service).filter(running -> !running.imageId().isEmpty()).isPresent()));
        chooseImages(services, deployed);
        ExternalVolumes external = new ExternalVolumes(project, translated.get("volumes"));
        List<String> shared =
                services.map().values().stream().flatMap(service -> service.get("volumes_from").texts().stream())
                        .map(entry -> project.namespace().serviceKey(entry.replaceFirst(":r[ow]$", ""))).toList();
        Value withVolumes = project.findings().changeEach(services,
                service -> volumes.addTo(deployed.test(service) ? external.checked(service) : service,
                        written(service).key(), image(service.key()), shared.contains(service.key())));
        project.findings().throwIfAny();
        ProjectMounts mounts = new ProjectMounts(volumes.complete(translated.put(withVolumes)), project.namespace(),
                project.input(), project.cluster(), project.findings());
        Value mounted = mounts.resolve();
        report.addAll(mounts.report());
        machine.select(services);
        return mounted.put(machine.pin(mounted.get("services"))
                .changeEach(service -> asDeployed(withRelabelling(withStartOrder(service)))));
    }

    private void chooseImages(Value services, Predicate<Value> deployed) {
        Supplier<List<String>> machines = Suppliers.memoize(project::machines);
        services.map().forEach((key, service) -> choices.put(key, new ImageChoice(project, service, machines)));
        int parallel = Math.max(3, PARALLEL_CALLS / (project.nodes().nodes().size() + 1));
        Iterator<ChosenImage> chosen = choices.values().stream()
                .gather(Gatherers.mapConcurrent(parallel, ImageChoice::choose)).toList().iterator();
        choices.forEach((key, choice) -> {
            ChosenImage image = chosen.next();
            if (!deployed.test(services.get(key))) {
                images.put(key, new ChosenImage(image.reference(), image.platforms(), image.settings(), null));
                return;
            }
            images.put(key, image);
            project.findings().attempt(() -> choice.report(image));
            if (image.original() instanceof EngineReply original) {
                report.add(
                        "the image of " + key + " is taken from " + original.nodeName() + " as " + image.reference());
            }
        });
    }

    private ChosenImage image(String key) {
        return Objects.requireNonNull(images.get(key));
    }

    private Value written(Value service) {
        return Objects.requireNonNull(written.get(service.key()));
    }

    /** Labels the dependencies that only have to be started, not healthy. Those without a health check need no label. */
    private Value withStartOrder(Value service) {
        SortedSet<String> started = new TreeSet<>();
        for (Value dependency : service.get("depends_on").map().values()) {
            if (dependency.get("condition").text("service_started").equals("service_started")
                    && images.containsKey(dependency.key()) && hasHealthCheck(dependency)) {
                started.add(project.name(dependency));
            }
        }
        return label(service, ServiceSettings.DEPENDS_ON_STARTED, started);
    }

    private boolean hasHealthCheck(Value service) {
        return written(service).has("healthcheck")
                || (image(service.key()).settings() instanceof ImageSettings settings && settings.getHealthCheck());
    }

    /** Turns the SELinux options of bind mounts into a label. Engines relabel volumes and uploaded files by themselves. */
    private static Value withRelabelling(Value service) {
        SortedSet<String> entries = new TreeSet<>();
        for (Value mount : service.get("volumes").list()) {
            String option = mount.get(LongForms.RELABEL).text(mount.get("bind").get("selinux").text(""));
            if (!option.isEmpty() && mount.get("type").text("").equals("bind")) {
                entries.add(mount.get("target").text() + ":" + option);
            }
        }
        return label(service, ServiceSettings.RELABEL, entries);
    }

    private static Value label(Value service, Setting<?> setting, Collection<String> values) {
        return values.isEmpty() ? service : service.byDefault(LABELS + setting.key(), String.join(",", values));
    }

    /** Keeps the node that only the first deployment knew, and a boolean such as {@code False} that the tasks have as it is written. */
    private Value asDeployed(Value service) {
        ServiceSpec deployed = project.deployed(service);
        Value result = service.get("volumes").list().isEmpty() ? service
                : label(service, ServiceSettings.FIRST_NODE,
                        ServiceSettings.FIRST_NODE.find(deployed).stream().toList());
        for (Value variable : written(service).get("environment").map().values()) {
            if (variable.isBoolean()
                    && deployed.getTask().getContainer().getEnvList()
                            .contains(variable.key() + "=" + variable.text())) {
                result = result.put(result.get("environment").put(variable));
            }
        }
        return result;
    }

    /** The {@link StackDiff.Completion} for the specs of the placed document. */
    public void complete(List<ServiceSpec.Builder> services, Function<String, ServiceSpec> stored) {
        for (ServiceSpec.Builder service : services) {
            String name = service.getAnnotations().getName();
            String key = name.substring(project.namespace().scoped("").length());
            TaskSpec.Builder task = service.getTaskBuilder();
            task.getContainerBuilder().setImage(image(key).reference());
            task.getPlacementBuilder().addAllPlatforms(image(key).platforms());
            if (!image(key).reference().startsWith("localhost/")) {
                Objects.requireNonNull(choices.get(key)).credentials()
                        .ifPresent(task.getContainerBuilder()::setPullOptions);
            }
            ServiceSpec deployed = stored.apply(name);
            volumes.addition(service.build(), deployed).ifPresent(part -> part.postponeIfUnchanged(service, deployed));
            machine.addition(service.build(), deployed).ifPresent(part -> part.postponeIfUnchanged(service, deployed));
            keepPolicy(service, deployed);
        }
    }

    /** A stored {@code stay} may come from the file or from release 1.3.0. It goes with the next change of the tasks. */
    private void keepPolicy(ServiceSpec.Builder wanted, ServiceSpec deployed) {
        boolean isStored = ServiceSettings.VOLUMES.find(deployed).equals(Optional.of("stay"));
        boolean keepsTasks = StackDiff.keepsTasks(wanted.getTask(), deployed.getTask());
        boolean isNeeded = !project.cluster().keepsData() && NamedVolumes.anyMounted(wanted.getTask());
        if (!ServiceSettings.VOLUMES.isSet(wanted.build()) && (keepsTasks ? isStored : isNeeded)) {
            ServiceSettings.VOLUMES.set(wanted, "stay");
        }
    }

    /** The change of the project's record that precedes these changes. An unchanged stack stays up to date, whatever origin is recorded. */
    public List<StackChange> recorded(List<StackChange> changes) {
        List<ServiceSpec> removed = changes.stream().filter(change -> change.request().hasRemoveService())
                .flatMap(change -> Stream.ofNullable(project.cluster().services().get(change.name())))
                .map(Service::getSpec).toList();
        return origin == null || (changes.isEmpty() && !project.options().takeOver())
                ? project.record().beforeRemoving(removed)
                : project.record().beforeDeploying(origin, removed);
    }

    /** The lines about mounts, images and pinned services, after {@link #complete}. */
    public List<String> report() {
        return Stream.of(volumes.report(), report, machine.report()).flatMap(Collection::stream).toList();
    }

    public Runnable imageSupply(OsmiaClient client) {
        return new ImageSupply(client, project, images);
    }
}
