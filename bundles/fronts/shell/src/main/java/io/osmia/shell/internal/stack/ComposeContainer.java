package io.osmia.shell.internal.stack;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.engine.GoJson;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A container of a Compose project, as {@code docker inspect} shows it. */
record ComposeContainer(JsonElement inspection) {

    private static final String LABELS = "com.docker.compose.";
    private static final Duration LISTING = Duration.ofSeconds(20);

    /** The ids of the project's containers, in any state. */
    static List<String> ids(UserEngine engine, String project) throws IOException {
        return engine.run(LISTING, "ps", "--all", "--quiet", "--filter", "label=" + LABELS + "project=" + project)
                .lines().toList();
    }

    /** The running containers of all projects. */
    static List<ComposeContainer> running(UserEngine engine) throws IOException {
        List<String> ids =
                engine.run(LISTING, "ps", "--quiet", "--filter", "label=" + LABELS + "project").lines().toList();
        return ids.isEmpty() ? List.of() : inspect(engine, ids);
    }

    /** Inspects the containers. Leaves out those of {@code compose run}, and those that only inherit Compose's labels from their image. */
    static List<ComposeContainer> inspect(UserEngine engine, List<String> ids) throws IOException {
        return JsonParser.parseString(engine.run(List.of("container", "inspect"), ids)).getAsJsonArray().asList()
                .stream()
                .map(ComposeContainer::new)
                .filter(container -> container.label("container-number").matches("[0-9]{1,9}")
                        && !container.label("oneoff").equals("True"))
                .sorted(Comparator.comparing(ComposeContainer::name)).toList();
    }

    private String label(String key) {
        return GoJson.text(GoJson.member(part("Config"), "Labels"), LABELS + key);
    }

    private JsonElement part(String name) {
        return GoJson.member(inspection, name);
    }

    String id() {
        return GoJson.text(inspection, "Id");
    }

    String name() {
        return GoJson.text(inspection, "Name").replaceFirst("^/", "");
    }

    /** The name of its service in the files. */
    String key() {
        return label("service");
    }

    int number() {
        return Integer.parseInt(label("container-number"));
    }

    String project() {
        return label("project");
    }

    String folder() {
        return label("project.working_dir");
    }

    String imageId() {
        return "sha256:" + GoJson.text(inspection, "Image").replaceFirst("^sha256:", "");
    }

    String imageName() {
        return GoJson.text(part("Config"), "Image");
    }

    List<String> environment() {
        return GoJson.list(part("Config"), "Env").stream().map(JsonElement::getAsString).toList();
    }

    boolean runs() {
        return GoJson.flag(part("State"), "Running");
    }

    /** The container's id and start time, which identify its last run. */
    String lastRun() {
        return id() + " " + GoJson.text(part("State"), "StartedAt");
    }

    /** Its restart policy, if that would start it with its engine although it was stopped. */
    Optional<String> policyThatRevives() {
        JsonElement policy = GoJson.member(part("HostConfig"), "RestartPolicy");
        long attempts = GoJson.number(policy, "MaximumRetryCount");
        return Optional.of(GoJson.text(policy, "Name"))
                .filter(name -> name.equals("always") || (name.equals("on-failure") && runs()))
                .map(name -> attempts > 0 ? name + ":" + attempts : name);
    }

    /** The names of its volumes, by their targets. */
    Map<String, String> volumes() {
        Map<String, String> volumes = new TreeMap<>();
        GoJson.list(inspection, "Mounts").stream().filter(mount -> GoJson.text(mount, "Type").equals("volume"))
                .forEach(mount -> volumes.put(GoJson.text(mount, "Destination"), GoJson.text(mount, "Name")));
        return volumes;
    }

    Map<String, String> anonymousVolumes() {
        Map<String, String> volumes = volumes();
        volumes.values().removeIf(name -> !NamedVolumes.isAnonymous(name));
        return volumes;
    }

    /** The paths of the machine that it may write, by their targets. */
    Map<String, String> writtenPaths() {
        Map<String, String> paths = new TreeMap<>();
        GoJson.list(inspection, "Mounts").stream()
                .filter(mount -> GoJson.text(mount, "Type").equals("bind") && GoJson.flag(mount, "RW"))
                .forEach(mount -> paths.put(GoJson.text(mount, "Destination"), GoJson.text(mount, "Source")));
        return paths;
    }

    /** The names of the volumes and the paths that it may write. */
    List<String> writtenData() {
        return GoJson.list(inspection, "Mounts").stream().filter(mount -> GoJson.flag(mount, "RW"))
                .map(mount -> GoJson.text(mount, GoJson.text(mount, "Type").equals("volume") ? "Name" : "Source"))
                .map(NamedVolumes::normalized).sorted().toList();
    }

    boolean answersOnIpv6() {
        return GoJson.member(part("NetworkSettings"), "Ports") instanceof JsonObject ports
                && ports.keySet().stream().flatMap(port -> GoJson.list(ports, port).stream())
                        .anyMatch(binding -> GoJson.text(binding, "HostIp").contains(":"));
    }
}
