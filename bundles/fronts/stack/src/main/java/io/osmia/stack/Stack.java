package io.osmia.stack;

import io.osmia.client.OsmiaClient;
import io.osmia.stack.internal.compose.ComposeFiles;
import io.osmia.stack.internal.compose.ProjectFiles;
import io.osmia.stack.internal.deploy.StackDiff;
import io.osmia.stack.internal.mounts.ClusterFacts;
import io.osmia.stack.internal.project.NodeFacts;
import io.osmia.stack.internal.project.Project;
import io.osmia.stack.internal.project.ProjectDeployment;
import io.osmia.stack.internal.project.ProjectRecord;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.spec.StackSpecs;
import io.osmia.stack.internal.translate.Builds;
import io.osmia.stack.internal.translate.Translation;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.internal.yaml.YamlWriter;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The networks, secrets, configs and services that Compose files describe. Reading them needs no cluster. */
public final class Stack {

    private final StackInput input;
    private final Map<String, String> variables;
    private final Namespace namespace;
    private final Value document;
    private final Value translated;
    private final Builds builds;
    private final StackSpecs specs;

    private Stack(String name, StackInput input, Findings findings) {
        ComposeFiles files = new ComposeFiles(input, findings);
        this.input = input;
        this.document = files.read(name);
        this.variables = files.variables();
        this.namespace = new Namespace(document.get("name").text(name));
        this.translated = input.compose() ? Translation.of(document, namespace, findings) : document;
        this.specs = StackSpecs.of(namespace, Builds.unbuilt(translated), variables, input.source(), findings);
        this.builds =
                new Builds(translated.get("services"), document.get("secrets"), namespace, input.source(), findings);
    }

    /**
     * @param name in the Compose reading, empty for the name of the project
     * @param warnings gets keys without effect and values that may not be meant as they are read, each with file and line
     * @throws StackException if the files have mistakes
     */
    public static Stack read(String name, StackInput input, Consumer<String> warnings) {
        Findings findings = new Findings(warnings);
        try {
            return new Stack(name, input.files().isEmpty() ? ProjectFiles.find(input, findings) : input, findings);
        } finally {
            findings.summarize();
        }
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
        return builds.all();
    }

    /** The files as one, in long form and with their variables expanded. */
    public String toYaml() {
        return YamlWriter.write(document);
    }

    /** The services, sorted by name, but each after its dependencies. They refer to networks, secrets and configs by name. */
    public List<ServiceSpec> services() {
        return specs.services().stream().map(StackSpecs.Declared::spec).toList();
    }

    /**
     * Compares the stack with the cluster, and has the leader check the changes. Writes nothing.
     *
     * @throws StackException if an external object is missing, or a change would be refused
     */
    public StackChanges changes(OsmiaClient client, DeployOptions options, Consumer<String> warnings) {
        Findings findings = new Findings(warnings);
        OsmiaClient leader = client.linearizable();
        if (!input.compose()) {
            return new StackDiff(leader, specs, options, findings).changes();
        }
        ProjectDeployment deployment = deployment(options, ClusterFacts.of(leader, namespace),
                NodeFacts.of(leader, namespace), ProjectRecord.read(leader, namespace), findings);
        StackChanges changes = new StackDiff(leader, placed(deployment), options, findings)
                .changes(deployment::complete, deployment::recorded);
        return new StackChanges(changes.changes(), deployment.report(), deployment.imageSupply(leader));
    }

    /**
     * For commands that take the name of the stack from its folder.
     *
     * @throws StackException if the stack belongs to another project of the same name
     */
    public void requireOwner(OsmiaClient client, Consumer<String> warnings) {
        new Project(namespace, input, new DeployOptions(false, DeployOptions.Resolve.DEFAULT, _ -> Optional.empty()),
                ClusterFacts.of(client, namespace), NodeFacts.of(client, namespace),
                ProjectRecord.read(client, namespace), new Findings(warnings)).requireOwner();
    }

    ProjectDeployment deployment(DeployOptions options, ClusterFacts cluster, NodeFacts nodes, ProjectRecord record,
            Findings findings) {
        return new ProjectDeployment(new Project(namespace, input, options, cluster, nodes, record, findings), document);
    }

    StackSpecs placed(ProjectDeployment deployment) {
        Value resolved = deployment.place(translated, builds);
        // The first conversion has given the warnings.
        return StackSpecs.of(namespace, resolved, variables, input.source(), new Findings(_ -> {}));
    }
}
