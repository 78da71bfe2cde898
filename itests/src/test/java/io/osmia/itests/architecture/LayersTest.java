package io.osmia.itests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static io.osmia.itests.architecture.OsmiaClasses.moduleOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import io.osmia.settings.node.OptionalBundle;
import java.io.IOException;
import java.nio.file.Files;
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
 * A module's folder is its group, and a group uses only itself and earlier ones. The tables define the architecture: change a line
 * only for a reason that the commit explains.
 */
class LayersTest {

    /** The groups, in the order of their dependencies. */
    private static final List<String> GROUPS =
            List.of("api", "base", "client", "stack", "state", "manager", "worker", "runtime",
                    "fronts", "addons", "executors", "strategies", "sdk", "testing", "distribution");

    /** The groups and modules that all modules of a group may use. */
    private static final Map<String, Set<String>> GROUP_USES = Map.ofEntries(
            uses("base", "wire", "os"),
            uses("client", "api", "base"),
            uses("stack", "base", "client"),
            uses("state", "base", "store"),
            uses("manager", "api", "base", "store", "volumerecords", "availability"),
            uses("worker", "api", "base", "agent"),
            uses("runtime", "api", "base", "state"),
            uses("fronts", "base", "client"),
            uses("addons", "api", "client", "wire"),
            uses("executors", "api", "executor.shared", "os"),
            uses("strategies", "api"),
            uses("sdk", "api", "base", "client", "embed", "tck"),
            uses("testing", "api", "wire", "settings"),
            // The launcher has commands for the directory of a stopped node and for its machine.
            uses("distribution", "base", "client", "ca", "raft", "network", "embed", "shell"));

    /** The further modules that a single module may use. */
    private static final Map<String, Set<String>> MODULE_USES = Map.ofEntries(
            uses("settings", "api", "model", "templates", "text"),
            uses("templates", "model"),
            uses("transport", "api", "roles"),
            uses("ca", "api"),
            uses("availability", "volumerecords"),
            uses("csi", "transport"),
            uses("pluginhost", "api", "roles"),
            uses("http", "roles", "text", "transport"),
            // The constraint enforcer and global services use the scheduler's placement rules.
            uses("orchestrator", "scheduler"),
            // It asks orchestrator which tasks are up to date, and ca for the root after a changed configuration.
            // Requests to engines meet their node as those of exec do in dispatcher.
            uses("control", "ca", "dispatcher", "secrets", "orchestrator", "scheduler"),
            // A failed deployment keeps the output of its task, which dispatcher reads.
            uses("deployments", "control", "dispatcher", "localvolumes", "orchestrator", "scheduler"),
            uses("plans", "allocator", "control", "secrets", "orchestrator", "scheduler"),
            uses("monitoring", "control", "orchestrator", "scheduler"),
            uses("containers", "control", "scheduler"),
            uses("localvolumes", "control", "orchestrator", "scheduler"),
            uses("dispatcher", "secrets"),
            uses("backups", "raft"),
            // A renewed secret can begin an update.
            uses("secrets", "orchestrator"),
            uses("migrations", "orchestrator"),
            uses("node", "agent", "migrations"),
            uses("embed", "client"),
            uses("plugins", "client", "stack"),
            uses("listener", "client", "stack"),
            uses("dashboard", "stack"),
            uses("shell", "importer", "stack"),
            uses("console", "shell"));

    private static final Map<String, String> GROUP_OF = ModuleFolders.groups();

    private static Map.Entry<String, Set<String>> uses(String user, String... used) {
        return Map.entry(user, Set.of(used));
    }

    @TestFactory
    Stream<DynamicTest> aModuleUsesOnlyTheGroupsAndModulesOfItsLines() {
        Map<String, List<JavaClass>> modules = OsmiaClasses.ALL.stream()
                .collect(Collectors.groupingBy(OsmiaClasses::moduleOf, TreeMap::new, Collectors.toList()));
        return modules.entrySet().stream().map(module -> dynamicTest(module.getKey(), () -> {
            String group = GROUP_OF.get(module.getKey());
            assertThat(group).as("the group of %s", module.getKey()).isIn(GROUPS);
            Set<String> allowed = new TreeSet<>(GROUP_USES.getOrDefault(group, Set.of()));
            allowed.addAll(MODULE_USES.getOrDefault(module.getKey(), Set.of()));
            allowed.add(module.getKey());
            List<String> forbidden = module.getValue().stream()
                    .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                    // Each module may run programs.
                    .filter(dependency -> !dependency.getTargetClass().getPackageName().equals("io.osmia.api.program"))
                    .filter(dependency -> !isAllowed(moduleOf(dependency.getTargetClass()), allowed))
                    .map(Dependency::getDescription)
                    .toList();
            assertThat(forbidden).as("%s may use %s only", module.getKey(), allowed).isEmpty();
        }));
    }

    private static boolean isAllowed(String module, Set<String> allowed) {
        return module.isEmpty() || allowed.contains(module) || allowed.contains(GROUP_OF.get(module));
    }

    @Test
    void everyShippedModuleIsOnTheClassPath() {
        Set<String> seen = OsmiaClasses.ALL.stream().map(OsmiaClasses::moduleOf).collect(Collectors.toSet());
        assertThat(seen).containsAll(
                GROUP_OF.keySet().stream().filter(module -> !GROUP_OF.get(module).equals("testing")).toList());
    }

    /** Maven refuses a cycle within a group. */
    @Test
    void noLineNamesALaterGroup() {
        for (Map<String, Set<String>> table : List.of(GROUP_USES, MODULE_USES)) {
            table.forEach((user, used) -> assertThat(used).as("the line of %s", user)
                    .allMatch(name -> position(name) >= 0 && position(name) <= position(user)));
        }
    }

    private static int position(String groupOrModule) {
        return GROUPS.indexOf(GROUP_OF.getOrDefault(groupOrModule, groupOrModule));
    }

    @Test
    void noLineNamesAnOptionalBundleOrItsGroup() {
        for (OptionalBundle bundle : OptionalBundle.values()) {
            String module = OsmiaClasses.moduleOfPackage(bundle.symbolicName());
            assertThat(GROUP_OF).containsKey(module);
            for (Map<String, Set<String>> table : List.of(GROUP_USES, MODULE_USES)) {
                table.forEach((user, used) -> assertThat(used).as("the line of %s", user)
                        .doesNotContain(module, GROUP_OF.get(module)));
            }
        }
    }

    /** Such a component would never start on the smallest node, and nothing would say so. */
    @Test
    void noComponentRequiresAServiceOfAnOptionalBundle() throws IOException {
        assumeTrue(Files.exists(Components.BUNDLES), "the distribution is packaged");
        for (OptionalBundle bundle : OptionalBundle.values()) {
            String jar = "osmia-" + bundle + ".jar";
            assertThat(Components.requiredOutside(jar)).as("required services outside of %s", jar).isNotEmpty()
                    .doesNotContainAnyElementsOf(Components.providedBy(jar));
        }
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
    void noPackagesFormACycle() {
        slices().matching("io.osmia.(**)").should().beFreeOfCycles().check(OsmiaClasses.ALL);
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
                        "io.osmia.os", "com.github.dockerjava..", "com.fasterxml.jackson..",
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
                        "io.osmia.api..", "io.osmia.client..", "io.osmia.model..", "io.osmia.settings..",
                        "io.osmia.text..",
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
                "io.osmia.store..", "io.osmia.volumerecords..", "io.osmia.availability..", "io.osmia.orchestrator..",
                "io.osmia.allocator..",
                "io.osmia.scheduler..",
                "io.osmia.containers.internal.tasks")
                .should().dependOnClassesThat().resideInAnyPackage("io.grpc..", "io.netty..", "java.nio.file..")
                .check(OsmiaClasses.ALL);
    }
}
