package io.osmia.engineproxy.internal.engine;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.api.executor.PauseImage;
import io.osmia.model.ContainerTasks;
import io.osmia.model.Subnet;
import io.osmia.model.TaskNetworking;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The containers that hold the network namespaces of containers in the cluster's networks. One runs for as long as its
 * container exists, so every start finds the interfaces in place. Engines accept ports and hosts only on it.
 */
public record PauseContainers(NodeEngine.Current node) {

    private static final String LABEL = ContainerTasks.PAUSE_LABEL;
    private static final String RESOLV_CONF = "/etc/resolv.conf";
    /** In bytes; the container can write the file. */
    private static final int LARGEST_HOSTS = 1 << 20;
    private static final List<String> HOST_SETTINGS = List.of("PortBindings", "PublishAllPorts", "ExtraHosts");
    private static final List<String> DNS_SETTINGS = List.of("Dns", "DnsSearch", "DnsOptions");

    private static String name(String taskId) {
        return "osmia-" + taskId + ".network";
    }

    /** The ids of the tasks that have a pause container. */
    public List<String> tasks(String nodeId) throws IOException {
        return node.engine().containers(LABEL).stream()
                .map(container -> GoJson.member(container, "Labels"))
                .filter(labels -> GoJson.text(labels, EngineLabels.NODE_ID).equals(nodeId))
                .map(labels -> GoJson.text(labels, LABEL))
                .toList();
    }

    Optional<JsonElement> inspect(String taskId) throws IOException {
        return node.engine().get("/containers/" + name(taskId) + "/json");
    }

    /** Creates the pause container, and changes the body of the task's container so that it uses its namespace. */
    void create(Task task, JsonObject body, String resolvConf) throws IOException {
        JsonObject host = GoJson.object(body, "HostConfig");
        String hostname = GoJson.text(body, "Hostname").isEmpty() ? task.getId() : GoJson.text(body, "Hostname");
        JsonObject pause = JsonParser.parseString("""
                {"Image": "%s", "Entrypoint": ["%s"], "StopSignal": "SIGKILL", "Labels": {"%s": "%s", "%s": "%s"},
                 "HostConfig": {"ReadonlyRootfs": true, "CapDrop": ["ALL"], "SecurityOpt": ["no-new-privileges"]}}
                """.formatted(PauseImage.NAME, PauseImage.PROGRAM, LABEL, task.getId(), EngineLabels.NODE_ID,
                task.getNodeId())).getAsJsonObject();
        JsonObject pauseHost = pause.getAsJsonObject("HostConfig");
        pauseHost.addProperty("NetworkMode", GoJson.text(host, "NetworkMode").equals("none") ? "none" : "bridge");
        GoJson.remove(host, "NetworkMode");
        HOST_SETTINGS.forEach(key -> pauseHost.add(key, GoJson.remove(host, key)));
        DNS_SETTINGS.forEach(key -> GoJson.remove(host, key));
        GoJson.array(pauseHost, "ExtraHosts")
                .add(hostname + ":" + ownAddress(task));
        pause.add("ExposedPorts", GoJson.remove(body, "ExposedPorts"));
        node.engine().get("/images/" + ContainerTasks.record(task).getImage() + "/json")
                .map(image -> GoJson.object(GoJson.object(image.getAsJsonObject(), "Config"), "ExposedPorts"))
                .ifPresent(ports -> GoJson.object(pause, "ExposedPorts").asMap().putAll(ports.asMap()));
        // Docker gives a container the host name of the namespace's owner, and refuses another one. Podman does neither.
        GoJson.remove(body, "Hostname");
        pause.addProperty("Hostname", hostname);
        pause.addProperty("Domainname", GoJson.text(body, "Domainname"));
        if (node.isPodman()) {
            body.addProperty("Hostname", hostname);
        }
        host.addProperty("NetworkMode", "container:" + name(task.getId()));
        if (!mountsResolvConf(host)) {
            GoJson.array(host, "Binds").add(resolvConf + ":" + RESOLV_CONF + ":ro");
        }
        provideImage();
        node.engine().send(LocalEngine.request("POST", "/containers/create", "name", name(task.getId()))
                .setJson(pause.toString()));
    }

    /** Points the host name in {@code /etc/hosts} to the present address, which changes when a client connects anew. */
    void updateOwnAddress(Task task) throws IOException {
        JsonElement pause = inspect(task.getId()).orElseGet(JsonObject::new);
        String hostname = GoJson.text(GoJson.member(pause, "Config"), "Hostname");
        Path hosts = Path.of(GoJson.text(pause, "HostsPath"));
        boolean setByClient = GoJson.texts(GoJson.member(pause, "HostConfig"), "ExtraHosts").stream()
                .filter(entry -> entry.startsWith(hostname + ":")).count() > 1;
        if (task.getNetworksCount() > 0 && !setByClient && Files.isRegularFile(hosts)
                && Files.size(hosts) < LARGEST_HOSTS) {
            String former = Files.readString(hosts, ISO_8859_1);
            String present =
                    former.replaceFirst("(?m)^[\\d.]+(?=\t" + Pattern.quote(hostname) + "$)", ownAddress(task));
            if (!present.equals(former)) {
                Files.writeString(hosts, present, ISO_8859_1); // in place, since it is mounted
            }
        }
    }

    private static String ownAddress(Task task) {
        return Subnet.withoutBits(task.getNetworks(0).getAddresses(0));
    }

    private static boolean mountsResolvConf(JsonObject host) {
        return GoJson.texts(host, "Binds").stream().anyMatch(bind -> (bind + ":").contains(":" + RESOLV_CONF + ":"))
                || GoJson.list(host, "Mounts").stream()
                        .anyMatch(mount -> GoJson.text(mount, "Target").equals(RESOLV_CONF));
    }

    void provideImage() throws IOException {
        if (node.engine().get("/images/" + PauseImage.NAME + "/json").isPresent()) {
            return;
        }
        String architecture = System.getProperty("os.arch");
        byte[] archive = PauseImage.archive(architecture)
                .orElseThrow(() -> new IOException("networks are not supported on CPUs of type " + architecture));
        node.engine().send(LocalEngine.request("POST", "/images/create", "fromSrc", "-", "repo", PauseImage.NAME),
                archive);
    }

    /** Starts it unless it runs, and returns the id of its process. */
    long hold(String taskId) throws IOException {
        if (pid(taskId) == 0) {
            node.engine().send(LocalEngine.request("POST", "/containers/" + name(taskId) + "/start"));
        }
        return pid(taskId);
    }

    private long pid(String taskId) throws IOException {
        return GoJson.number(GoJson.member(inspect(taskId).orElseThrow(() -> new IOException("container " + name(taskId)
                + ", which held the network namespace, was removed; create the container again")), "State"), "Pid");
    }

    public void remove(String taskId) throws IOException {
        if (inspect(taskId).isPresent()) {
            node.engine().send(LocalEngine.request("DELETE", "/containers/" + name(taskId), "force", "1"));
        }
    }

    /** Shows the settings and ports of the pause container in the inspection of its container. */
    static void merge(JsonObject container, JsonObject pause, Task task) {
        JsonObject host = GoJson.object(container, "HostConfig");
        JsonObject network = GoJson.object(container, "NetworkSettings");
        JsonObject pauseNetwork = GoJson.object(pause, "NetworkSettings");
        HOST_SETTINGS.forEach(key -> host.add(key, GoJson.member(GoJson.member(pause, "HostConfig"), key)));
        List.of("ExposedPorts", "Hostname").forEach(
                key -> GoJson.object(container, "Config").add(key, GoJson.member(GoJson.member(pause, "Config"), key)));
        host.addProperty("NetworkMode", task.getNetworksCount() == 0 ? "none"
                : task.getNetworks(0).getNetwork().getSpec().getAnnotations().getName());
        host.add("Dns", array(TaskNetworking.dns(task).getNameserversList()));
        host.add("DnsSearch", array(TaskNetworking.dns(task).getSearchList()));
        host.add("DnsOptions", array(TaskNetworking.dns(task).getOptionsList()));
        GoJson.list(host, "Binds").removeIf(bind -> bind.getAsString().contains(task.getId()));
        GoJson.array(container, "Mounts").asList()
                .removeIf(mount -> GoJson.text(mount, "Source").contains(task.getId()));
        boolean running = GoJson.flag(GoJson.member(container, "State"), "Running");
        network.add("Ports", running ? GoJson.object(pauseNetwork, "Ports") : new JsonObject());
        List.of("SandboxID", "SandboxKey").forEach(key -> network.add(key, GoJson.member(pauseNetwork, key)));
        JsonObject endpoints = EngineBridge.endpoints(container);
        endpoints.asMap().putAll(EngineBridge.endpoints(pause).asMap());
        endpoints.remove("none");
    }

    private static JsonArray array(List<String> texts) {
        JsonArray array = new JsonArray();
        texts.forEach(array::add);
        return array;
    }
}
