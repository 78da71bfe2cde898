package io.osmia.stack;

import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.NodeEngines;
import io.osmia.client.trial.PayloadKind;
import io.osmia.model.ImageReference;
import io.osmia.stack.internal.compose.CommandWords;
import io.osmia.stack.internal.compose.ComposeFiles;
import io.osmia.stack.internal.compose.ProjectFiles;
import io.osmia.stack.internal.deploy.Images;
import io.osmia.stack.internal.deploy.Payloads;
import io.osmia.stack.internal.deploy.StackDiff;
import io.osmia.stack.internal.deploy.StoredStack;
import io.osmia.stack.internal.mounts.ClusterFacts;
import io.osmia.stack.internal.mounts.StackChecksum;
import io.osmia.stack.internal.project.NodeFacts;
import io.osmia.stack.internal.project.Project;
import io.osmia.stack.internal.project.ProjectDeployment;
import io.osmia.stack.internal.project.ProjectFolder;
import io.osmia.stack.internal.project.ProjectRecord;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.spec.StackSpecs;
import io.osmia.stack.internal.translate.Builds;
import io.osmia.stack.internal.translate.Translation;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.internal.yaml.YamlWriter;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.FileSource;
import io.osmia.stack.model.ImageBuild;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The networks, secrets, configs and services that Compose files describe. Reading them needs no cluster. */
public final class Stack {

    private final StackInput input;
    private final Map<String, String> variables;
    private final Namespace namespace;
    private final Value document;
    private final Value translated;
    private final Builds builds;
    private final StackSpecs specs;
    private final List<String> keys;
    private final ChosenServices chosen;
    private final Findings fileFindings;

    private Stack(String name, StackInput input, ServiceChoice choice, Findings findings) {
        ComposeFiles files = new ComposeFiles(input, findings);
        this.input = input;
        this.fileFindings = findings;
        this.document = files.read(name, choice.keys());
        this.keys = files.keys();
        this.variables = files.variables();
        this.namespace = new Namespace(document.get("name").text(name));
        this.translated = input.compose() ? Translation.of(document, namespace, input, findings)
                : Translation.ofProtections(document, namespace, input, findings);
        this.specs = StackSpecs.of(namespace, Builds.unbuilt(translated), variables, input, findings);
        this.chosen = ChosenServices.of(choice, namespace, keys, translated.get("services"));
        this.builds =
                new Builds(translated.get("services"), document.get("secrets"), namespace, input.source(), findings);
    }

    /**
     * @param name in Compose mode, empty for the name of the project
     * @param warnings gets keys without effect and values that may not be meant as they are read, each with file and line
     * @throws StackException if the files have mistakes
     */
    public static Stack read(String name, StackInput input, Consumer<String> warnings) {
        return read(name, input, ServiceChoice.ALL, warnings);
    }

    /** For a deployment of some of the services. */
    public static Stack read(String name, StackInput input, ServiceChoice choice, Consumer<String> warnings) {
        Findings findings = new Findings(warnings);
        try {
            return new Stack(name, withFiles(input, findings), choice, findings);
        } catch (StackException e) {
            throw shown(e, input, findings);
        } finally {
            findings.summarize();
        }
    }

    /** A manager may store and log its refusals, so only those of local files quote the values of variables. */
    private static StackException shown(StackException refusal, StackInput input, Findings findings) {
        return input.source().equals(FileSource.LOCAL) ? refusal : findings.withoutValues(refusal);
    }

    private static StackInput withFiles(StackInput input, Findings findings) {
        return input.files().isEmpty() ? ProjectFiles.find(input, findings) : input;
    }

    /** Whether the input names files, or Compose would find some. */
    public static boolean hasFiles(StackInput input) {
        try {
            return !withFiles(input, new Findings(_ -> {})).files().isEmpty();
        } catch (StackException none) {
            return false;
        }
    }

    /** The name that Compose gives the project. */
    public static String projectName(StackInput input) {
        Findings findings = new Findings(_ -> {});
        return new ComposeFiles(withFiles(input, findings), findings).projectName();
    }

    /** Divides a command into words as Compose does. */
    public static List<String> words(String command) {
        return CommandWords.of(command, true);
    }

    /** The names that the files give their services, including those of inactive profiles. */
    public List<String> keys() {
        return keys;
    }

    /** The key {@code image} of an active service, as it is written. */
    public Optional<String> image(String key) {
        return Optional.of(document.get("services").get(key).get("image")).filter(Value::isSet).map(Value::text);
    }

    private boolean isChosen(Value service) {
        return !chosen.left().contains(namespace.scoped(service.key()));
    }

    /** The images that {@code docker compose pull} would request. */
    public List<String> pulledImages() {
        return chosen.in(specs).services().stream()
                .filter(service -> builds.of(service.source().key()).isEmpty()
                        && !service.source().get("pull_policy").text("").matches("never|build"))
                .map(service -> service.spec().getTask().getContainer().getImage())
                .filter(image -> ImageReference.parse(image).filter(ImageReference::hasRegistry).isPresent())
                .distinct().toList();
    }

    public String name() {
        return namespace.name();
    }

    /** File and line of each service, by its name. */
    public Map<String, String> positions() {
        Map<String, String> positions = new TreeMap<>();
        specs.services().forEach(service -> positions.put(service.name(), service.source().position()));
        return positions;
    }

    public List<ImageBuild> builds() {
        return buildsExcept(Set.of());
    }

    /** @param withImage the keys of services that need no build */
    public List<ImageBuild> buildsExcept(Set<String> withImage) {
        List<String> skipped = withImage.stream().map(namespace::serviceKey).toList();
        return translated.get("services").filter(this::isChosen).map().keySet().stream()
                .filter(key -> !skipped.contains(key)).flatMap(key -> builds.of(key).stream()).distinct().toList();
    }

    /** The files as one, in long form and with their variables expanded. */
    public String toYaml() {
        return YamlWriter.write(document);
    }

    /** See {@link io.osmia.client.plugin.ControllerContext#checksum}. */
    public String checksum() {
        return StackChecksum.of(translated, specs, input.source());
    }

    /** Whether a deployment of these changes is atomic by default. It is not if a changed service states another failure action. */
    public boolean isAtomic(List<StackChange> changes) {
        Set<String> changed = changes.stream().filter(change -> change.kind().equals("service")).map(StackChange::name)
                .collect(Collectors.toSet());
        return specs.services().stream().filter(service -> changed.contains(service.name()))
                .noneMatch(service -> service.source().get("deploy").get("update_config").has("failure_action")
                        && service.spec().getUpdate().getFailureAction() != UpdateConfig.FailureAction.ROLLBACK);
    }

    /** The services, sorted by name, but each after its dependencies. They refer to networks, secrets and configs by name. */
    public List<ServiceSpec> services() {
        return chosen.in(specs).services().stream().map(StackSpecs.Declared::spec).toList();
    }

    /** The reads of {@link #changes} that depend on no other one, for a client that can make them ahead. */
    public List<Runnable> reads(OsmiaClient client) {
        OsmiaClient leader = client.linearizable();
        StoredStack stored = new StoredStack(leader, namespace);
        List<Runnable> reads = new ArrayList<>(List.of(stored::services, leader.networks()::list, leader.nodes()::list,
                leader.clusters()::list,
                () -> Payloads.lookUp(PayloadKind.SECRET, leader, chosen.in(specs).secrets()),
                () -> Payloads.lookUp(PayloadKind.CONFIG, leader, chosen.in(specs).configs())));
        if (input.compose()) {
            reads.addAll(List.of(stored::tasks, () -> ClusterFacts.placesOf(leader, namespace),
                    () -> ProjectRecord.read(leader, namespace)));
        } else {
            reads.addAll(Images.reads(leader, services()));
        }
        return reads;
    }

    /**
     * Compares the stack with the cluster, and has the leader check the changes. Writes nothing.
     *
     * @throws StackException if an external object is missing, or a change would be refused
     */
    public StackChanges changes(OsmiaClient client, DeployOptions options, Consumer<String> warnings) {
        try {
            return compare(client.linearizable(), options, new Findings(warnings));
        } catch (StackException e) {
            throw shown(e, input, fileFindings);
        }
    }

    private StackChanges compare(OsmiaClient leader, DeployOptions options, Findings findings) {
        if (!input.compose()) {
            return new StackChanges(
                    new StackDiff(leader, chosen.in(specs), chosen.left(), options, findings).changes());
        }
        NodeEngines engines = NodeEngines.of(leader);
        ProjectDeployment deployment = deployment(options, ClusterFacts.of(leader, engines, namespace),
                NodeFacts.of(leader, engines, namespace), ProjectRecord.read(leader, namespace), findings);
        List<StackChange> changes =
                new StackDiff(leader, chosen.in(placed(deployment)), chosen.left(), options, findings)
                        .changes(deployment::complete, deployment::recorded);
        return new StackChanges(changes, deployment.report(), deployment.imageSupply(leader));
    }

    /**
     * For commands that take the name of the stack from its folder.
     *
     * @throws StackException if the stack belongs to another project of the same name
     */
    public static void requireOwner(String name, StackInput input, OsmiaClient client, Consumer<String> warnings) {
        ProjectFolder folder = new ProjectFolder(withFiles(input, new Findings(_ -> {})),
                ClusterFacts.pathsOf(NodeEngines.of(client)),
                id -> ClusterFacts.nodeNamesOf(client).getOrDefault(id, id));
        folder.requireOwner(ProjectRecord.read(client, new Namespace(name)), new Findings(warnings));
    }

    ProjectDeployment deployment(DeployOptions options, ClusterFacts cluster, NodeFacts nodes, ProjectRecord record,
            Findings findings) {
        return new ProjectDeployment(new Project(namespace, input, options, cluster, nodes, record, findings),
                document);
    }

    StackSpecs placed(ProjectDeployment deployment) {
        Value resolved = deployment.place(translated, builds, this::isChosen);
        // The first conversion has given the warnings.
        return StackSpecs.of(namespace, resolved, variables, input, new Findings(_ -> {}));
    }
}
