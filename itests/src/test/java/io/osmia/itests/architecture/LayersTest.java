package io.osmia.itests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.osmia.itests.architecture.OsmiaClasses.moduleOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Dependencies point towards api, wire and roles. The table defines the architecture: change a line only for a reason
 * that the commit explains, not to make a build pass.
 */
class LayersTest {

    /** The modules that each module may use. {@link #theTableHasNoCycle()} checks that there is no cycle. */
    private static final Map<String, Set<String>> MAY_KNOW = Map.ofEntries(
            Map.entry("api", Set.of()),
            Map.entry("checks", Set.of("api")),
            Map.entry("containment", Set.of()),
            Map.entry("wire", Set.of()),
            Map.entry("model", Set.of("wire")),
            Map.entry("roles", Set.of("wire")),
            Map.entry("text", Set.of()),
            Map.entry("transport", Set.of("wire", "roles")),
            Map.entry("settings", Set.of("text", "model", "wire")),
            Map.entry("templates", Set.of("wire")),
            Map.entry("store", Set.of("settings", "model", "wire", "roles")),
            Map.entry("raft", Set.of("store", "text", "transport", "model", "wire", "roles")),
            Map.entry("ca", Set.of("store", "transport", "model", "wire", "roles")),
            Map.entry("allocator", Set.of("store", "settings", "model", "wire", "roles")),
            // The constraint enforcer and global services use the scheduler's placement rules.
            Map.entry("orchestrator", Set.of("scheduler", "store", "settings", "model", "wire", "roles", "api")),
            Map.entry("autoscaler", Set.of("containment", "store", "settings", "model", "wire", "roles", "api")),
            Map.entry("scheduler", Set.of("containment", "store", "settings", "model", "wire", "roles", "api")),
            // The control service asks orchestrator which tasks are up to date, and ca for the root after a changed
            // configuration.
            Map.entry("listener", Set.of("store", "text", "transport", "settings", "model", "wire", "roles")),
            Map.entry("control",
                    Set.of("ca", "drivers", "orchestrator", "scheduler", "store", "templates", "transport",
                            "settings", "model", "wire",
                            "roles",
                            "api")),
            Map.entry("plans",
                    Set.of("allocator", "control", "drivers", "orchestrator", "scheduler", "store", "transport",
                            "settings", "model", "wire", "roles")),
            Map.entry("overview",
                    Set.of("control", "orchestrator", "scheduler", "store", "settings", "model", "wire", "roles")),
            Map.entry("drivers", Set.of("store", "text", "transport", "wire", "roles")),
            // Other nodes resolve the host name of a task, which may be a template.
            Map.entry("dispatcher",
                    Set.of("drivers", "store", "templates", "text", "transport", "settings", "model", "wire", "roles")),
            // The leader has storage drivers make volumes, the agent has them mount volumes.
            Map.entry("volumes", Set.of("store", "transport", "model", "wire", "roles")),
            Map.entry("agent",
                    Set.of("templates", "volumes", "transport", "settings", "model", "wire", "roles", "api")),
            Map.entry("containers",
                    Set.of("control", "dispatcher", "scheduler", "store", "transport", "model", "wire", "roles")),
            Map.entry("http", Set.of("text", "transport", "wire", "roles")),
            Map.entry("proxy", Set.of("agent", "http", "transport", "settings", "model", "wire", "roles", "api")),
            Map.entry("metrics", Set.of("store", "text", "wire", "roles")),
            Map.entry("network", Set.of("agent", "transport", "settings", "model", "wire", "roles", "api")),
            Map.entry("plugins", Set.of("checks", "transport", "wire", "roles", "api")),
            Map.entry("node", Set.of("agent", "ca", "raft", "roles", "store", "text", "transport", "model", "wire")),
            // It locks the state directory before the framework exists.
            Map.entry("embed", Set.of("api", "client", "raft", "roles", "text", "wire")),
            // The kits for the tests of other projects: on the class path here, but no part of a node.
            Map.entry("tck", Set.of("api", "checks")),
            Map.entry("junit", Set.of("client", "embed", "tck", "wire")),
            // The launcher has commands for the directory of a stopped node and for its machine.
            Map.entry("launcher", Set.of("ca", "embed", "network", "raft", "roles", "text", "model", "wire")),
            Map.entry("client", Set.of("text", "transport", "settings", "model", "wire")),
            // The module docker serves the Docker Engine API.
            Map.entry("docker", Set.of("client", "http", "text", "transport", "settings", "model", "wire", "roles")),
            Map.entry("karaf", Set.of("raft")),
            Map.entry("importer", Set.of("client", "settings", "model", "wire")),
            Map.entry("dashboard", Set.of("http", "text", "transport", "roles", "wire")),
            Map.entry("stack", Set.of("client", "text", "settings", "model", "wire")),
            Map.entry("shell",
                    Set.of("client", "importer", "stack", "text", "transport", "settings", "model", "wire", "roles")),
            Map.entry("console", Set.of("shell", "text", "transport", "wire", "roles")),
            // Container engines and a storage driver for tests: on the class path here, but not shipped.
            Map.entry("engines", Set.of("wire")),
            Map.entry("executor.shared", Set.of("api")),
            Map.entry("executor.docker", Set.of("executor.shared", "api")),
            Map.entry("executor.podman", Set.of("executor.shared", "api")),
            Map.entry("executor.process", Set.of("executor.shared", "api")),
            Map.entry("metric.load", Set.of("api")),
            Map.entry("strategy.binpack", Set.of("api")),
            Map.entry("strategy.random", Set.of("api")),
            Map.entry("strategy.spread", Set.of("api")),
            Map.entry("constraint.engine", Set.of("api")),
            Map.entry("constraint.expression", Set.of("api")),
            Map.entry("constraint.node", Set.of("api")));

    @TestFactory
    Stream<DynamicTest> aModuleKnowsOnlyTheModulesOfItsLine() {
        Map<String, List<JavaClass>> modules =
                OsmiaClasses.ALL.stream()
                        .collect(Collectors.groupingBy(OsmiaClasses::moduleOf, TreeMap::new, Collectors.toList()));
        return modules.entrySet().stream().map(module -> dynamicTest(module.getKey(), () -> {
            Set<String> allowed = MAY_KNOW.get(module.getKey());
            assertThat(allowed).as("module %s has no line in the table of this test", module.getKey()).isNotNull();
            List<String> strangers = module.getValue().stream()
                    .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                    .filter(dependency -> isStranger(module.getKey(), allowed, dependency))
                    .map(Dependency::getDescription)
                    .toList();
            assertThat(strangers).as("%s may know %s only", module.getKey(), new TreeSet<>(allowed)).isEmpty();
        }));
    }

    private static boolean isStranger(String module, Set<String> allowed, Dependency dependency) {
        String other = moduleOf(dependency.getTargetClass());
        return !other.isEmpty() && !other.equals(module) && !allowed.contains(other);
    }

    @Test
    void everyModuleOfTheTableIsOnTheClassPath() {
        // Without this check, a line with a wrong name would have no effect. The generated module wire is not read
        // here.
        Set<String> seen =
                OsmiaClasses.ALL.stream().map(OsmiaClasses::moduleOf).collect(Collectors.toCollection(TreeSet::new));
        assertThat(seen).containsAll(MAY_KNOW.keySet().stream().filter(module -> !module.equals("wire")).toList());
    }

    @Test
    void theTableHasNoCycle() {
        Set<String> done = new TreeSet<>();
        boolean grown = true;
        while (grown) {
            grown = MAY_KNOW.entrySet().stream()
                    .filter(line -> done.containsAll(line.getValue()))
                    .map(line -> done.add(line.getKey()))
                    .reduce(false, Boolean::logicalOr);
        }
        assertThat(done).isEqualTo(new TreeSet<>(MAY_KNOW.keySet()));
    }

    @Test
    void internalPackagesStayInside() {
        List<String> intruders = OsmiaClasses.ALL.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(dependency -> dependency.getTargetClass().getPackageName().contains(".internal"))
                .filter(dependency -> !moduleOf(dependency.getTargetClass()).isEmpty())
                .filter(dependency -> !moduleOf(dependency.getTargetClass())
                        .equals(moduleOf(dependency.getOriginClass())))
                .map(Dependency::getDescription)
                .toList();
        assertThat(intruders).isEmpty();
    }

    @Test
    void thePackagesOfRaftAndPluginsHaveNoCycle() {
        slices().matching("io.osmia.raft.internal.(*)..").should().beFreeOfCycles().check(OsmiaClasses.ALL);
        slices().matching("io.osmia.plugins.internal.(*)..").should().beFreeOfCycles().check(OsmiaClasses.ALL);
    }

    @Test
    void pluginsKnowTheApiTheJdkAndTheirLibrariesAlone() {
        classes().that()
                .resideInAnyPackage("io.osmia.executor..", "io.osmia.strategy..", "io.osmia.constraint..",
                        "io.osmia.metric..")
                .should().onlyDependOnClassesThat().resideInAnyPackage(
                        "java..", "org.osgi..", "org.jspecify..", "org.slf4j..",
                        "io.osmia.api..", "io.osmia.executor..", "io.osmia.strategy..", "io.osmia.constraint..",
                        "io.osmia.metric..",
                        "com.github.dockerjava..", "com.fasterxml.jackson..",
                        "javax.net..", "okhttp3..", "okio..", "com.google.gson..", "com.google.re2j..")
                .check(OsmiaClasses.ALL);
    }

    @Test
    void onlyTheDockerExecutorKnowsDockerJava() {
        noClasses().that().resideOutsideOfPackage("io.osmia.executor.docker..")
                .should().dependOnClassesThat().resideInAnyPackage("com.github.dockerjava..", "com.fasterxml.jackson..")
                .check(OsmiaClasses.ALL);
    }

    @Test
    void onlyThePodmanExecutorKnowsOkHttp() {
        noClasses().that().resideOutsideOfPackage("io.osmia.executor.podman..")
                .should().dependOnClassesThat().resideInAnyPackage("okhttp3..", "okio..", "kotlin..")
                .check(OsmiaClasses.ALL);
    }

    @Test
    void theApiKnowsTheJdkAndAnnotationsAlone() {
        classes().that().resideInAPackage("io.osmia.api..")
                .should().onlyDependOnClassesThat().resideInAnyPackage(
                        "java..", "io.osmia.api..", "org.jspecify..", "org.osgi.annotation..",
                        "org.osgi.service.component.annotations..", "org.osgi.service.metatype.annotations..")
                .check(OsmiaClasses.ALL);
    }

    /** A node resolves these libraries only when it starts the console. */
    @Test
    void onlyTheConsoleKnowsGogoJLineAndSsh() {
        noClasses().that().resideOutsideOfPackage("io.osmia.console..")
                .should().dependOnClassesThat().resideInAnyPackage(
                        "org.apache.felix.gogo..", "org.apache.felix.service.command..", "org.jline..",
                        "org.apache.sshd..")
                .check(OsmiaClasses.ALL);
    }

    @Test
    void theClientKnowsNoCommandLineNoTerminalAndNoFramework() {
        classes().that().resideInAPackage("io.osmia.client..")
                .should().onlyDependOnClassesThat().resideInAnyPackage(
                        "java..", "javax.net..", "javax.security..", "org.jspecify..", "org.osgi.annotation..",
                        "io.grpc..", "io.netty..", "com.google.protobuf..", "com.google.gson..",
                        "com.google.common.util.concurrent",
                        "io.osmia.client..", "io.osmia.model..", "io.osmia.settings..", "io.osmia.text..",
                        "io.osmia.transport..",
                        "io.osmia.wire..")
                .check(OsmiaClasses.ALL);
        noClasses().that().resideInAPackage("io.osmia.client..")
                .should().dependOnClassesThat().belongToAnyOf(java.io.PrintStream.class, io.osmia.text.Terminal.class)
                .check(OsmiaClasses.ALL);
    }

    @Test
    void schedulerDispatcherAndNetworksDoNotAskForContainersOfDockerRun() {
        noClasses().that().resideInAnyPackage("io.osmia.scheduler..", "io.osmia.dispatcher..", "io.osmia.network..")
                .should().accessClassesThat().belongToAnyOf(io.osmia.model.ContainerTasks.class)
                .check(OsmiaClasses.ALL);
    }

    @Test
    void onlyRaftKnowsRatis() {
        noClasses().that().resideOutsideOfPackage("io.osmia.raft..")
                .should().dependOnClassesThat().resideInAPackage("org.apache.ratis..")
                .check(OsmiaClasses.ALL);
    }

    @Test
    void theLoopsOfTheLeaderKnowNoNetworkAndNoDisk() {
        noClasses().that().resideInAnyPackage(
                "io.osmia.store..", "io.osmia.orchestrator..", "io.osmia.allocator..", "io.osmia.scheduler..",
                "io.osmia.containers.internal.tasks")
                .should().dependOnClassesThat().resideInAnyPackage("io.grpc..", "io.netty..", "java.nio.file..")
                .check(OsmiaClasses.ALL);
    }
}
