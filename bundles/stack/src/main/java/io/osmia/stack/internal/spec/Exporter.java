package io.osmia.stack.internal.spec;

import io.osmia.settings.DockerSocket;
import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.yaml.YamlWriter;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.FileTarget;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes services, and the objects that they refer to, as a document. */
public final class Exporter {

    private final Namespace namespace;
    private final Map<String, Network> networks;
    private final Map<String, Config> configs;

    /** The top-level definitions by section and key. */
    private final Map<String, Map<String, Object>> definitions = new LinkedHashMap<>();

    /** @param networks by id, as are the configs */
    public Exporter(Namespace namespace, Map<String, Network> networks, Map<String, Config> configs) {
        this.namespace = namespace;
        this.networks = networks;
        this.configs = configs;
    }

    public String write(List<ServiceSpec> specs) {
        Section services = new Section();
        specs.forEach(spec -> services.always(key(spec.getAnnotations().getName()), service(spec)));
        Section document = new Section().always("services", services);
        definitions.forEach(document::put);
        return YamlWriter.write(document.entries);
    }

    /** The key in the file for a name in the cluster. */
    public String key(String name) {
        return name.startsWith(namespace.scoped("")) ? name.substring(namespace.scoped("").length()) : name;
    }

    private Section service(ServiceSpec spec) {
        ContainerSpec container = spec.getTask().getContainer();
        Section joined = new Section();
        spec.getTask().getNetworksList()
                .forEach(network -> joined.always(network(network.getTarget()), new Section().put("aliases",
                        network.getAliasesList().stream()
                                .filter(alias -> !alias.equals(key(spec.getAnnotations().getName()))).toList())));
        return ServiceSections.container(spec)
                .put("labels", labels(container.getLabelsMap()))
                .put("ports", spec.getEndpoint().getPortsList().stream().map(ServiceSections::port).toList())
                .put("networks", joined)
                .put("volumes", container.getMountsList().stream().map(this::mount).toList())
                .put("secrets", container.getSecretsList().stream()
                        .map(secret -> reference(external("secrets", secret.getSecretName()), secret.getFile()))
                        .toList())
                .put("configs",
                        container.getConfigsList().stream().map(config -> reference(config(config), config.getFile()))
                                .toList())
                .put("deploy", ServiceSections.deploy(spec).put("labels",
                        labels(DockerSocket.unmark(spec).getAnnotations().getLabelsMap())));
    }

    private static Map<String, String> labels(Map<String, String> all) {
        Map<String, String> own = new HashMap<>(all);
        own.keySet().removeAll(Set.of(Namespace.LABEL, Namespace.IMAGE_LABEL, Namespace.VERSION_LABEL,
                ServiceSettings.PATCHED.key()));
        return own;
    }

    private String network(String id) {
        NetworkSpec spec = networks.getOrDefault(id, Network.getDefaultInstance()).getSpec();
        if (!namespace.owns(spec.getAnnotations())) {
            return external("networks", networks.containsKey(id) ? spec.getAnnotations().getName() : id);
        }
        return own("networks", spec.getAnnotations().getName(), new Section()
                .put("driver_opts", spec.getDriverConfig().getOptionsMap())
                .put("internal", spec.getInternal())
                .put("attachable", spec.getAttachable())
                .put("ipam", new Section().put("config", spec.getIpam().getConfigsList().stream()
                        .map(config -> new Section().put("subnet", config.getSubnet())
                                .put("ip_range", config.getRange()).put("gateway", config.getGateway()))
                        .toList()))
                .put("labels", labels(spec.getAnnotations().getLabelsMap())));
    }

    private String config(ConfigReference reference) {
        ConfigSpec spec = configs.getOrDefault(reference.getConfigId(), Config.getDefaultInstance()).getSpec();
        boolean isText = spec.getData().isValidUtf8() && !spec.getData().toStringUtf8().contains("\0");
        if (!namespace.owns(spec.getAnnotations()) || !isText) {
            return external("configs", reference.getConfigName());
        }
        return own("configs",
                spec.getAnnotations().getLabelsOrDefault(Namespace.VERSION_LABEL, reference.getConfigName()),
                new Section()
                        .put("template_driver", spec.getTemplating().getName())
                        .put("labels", labels(spec.getAnnotations().getLabelsMap()))
                        .put("content", spec.getData().toStringUtf8()));
    }

    private static Section reference(String source, FileTarget file) {
        return new Section().put("source", source)
                .putIf(!file.getName().equals(source), "target", file.getName())
                .putIf(!file.getUid().equals("0"), "uid", file.getUid())
                .putIf(!file.getGid().equals("0"), "gid", file.getGid())
                .putIf(file.getMode() != ContainerSpecs.READABLE_BY_ALL, "mode", file.getMode());
    }

    private Section mount(Mount mount) {
        return new Section().always("type", mount.getType())
                .put("source", source(mount))
                .put("target", mount.getTarget())
                .put("read_only", mount.getReadonly())
                .put("bind", new Section().putUnlessFirst("propagation", mount.getBindOptions().getPropagation())
                        .putUnlessFirst("recursive", BindRecursion.of(mount.getBindOptions())))
                .put("volume",
                        new Section().put("nocopy", mount.getVolumeOptions().getNocopy()).put("subpath",
                                mount.getVolumeOptions().getSubpath())
                                .put("labels",
                                        mount.getSource().isEmpty() ? mount.getVolumeOptions().getLabelsMap()
                                                : Map.of()))
                .put("tmpfs", new Section().put("size", mount.getTmpfsOptions().getSizeBytes()).put("mode",
                        mount.getTmpfsOptions().getMode()));
    }

    private String source(Mount mount) {
        String name = mount.getSource();
        boolean named = mount.getType() == Mount.Type.VOLUME
                || (mount.getType() == Mount.Type.CLUSTER && !name.startsWith("group:"));
        Mount.VolumeOptions options = mount.getVolumeOptions();
        if (!named || name.isEmpty()) {
            return name;
        }
        return options.getLabelsCount() == 0 && !options.hasDriverConfig() ? external("volumes", name)
                : own("volumes", name, new Section()
                        .put("driver", options.getDriverConfig().getName())
                        .put("driver_opts", options.getDriverConfig().getOptionsMap())
                        .put("labels", labels(options.getLabelsMap())));
    }

    private String external(String section, String name) {
        return define(section, name, new Section().put("external", true).put("name", name));
    }

    private String own(String section, String name, Section definition) {
        return define(section, name,
                definition.putIf(!name.equals(namespace.scoped(definitionKey(name))), "name", name));
    }

    /** A name may have a template, and a key may not. */
    private String definitionKey(String name) {
        return key(name).replaceAll("[^\\w.-]", "_");
    }

    /** Returns the key. Two objects can ask for the same one, such as {@code shop_db} and {@code db}. */
    private String define(String section, String name, Section definition) {
        Map<String, Object> defined = definitions.computeIfAbsent(section, _ -> new HashMap<>());
        String key = definitionKey(name);
        while (!definition.entries.equals(defined.getOrDefault(key, definition.entries))) {
            key += "_";
            definition.put("name", name);
        }
        defined.put(key, definition.entries);
        return key;
    }
}
