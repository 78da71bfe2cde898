package io.osmia.stack.internal.spec;

import com.google.protobuf.BoolValue;
import com.google.protobuf.Duration;
import io.osmia.client.text.Amount;
import io.osmia.client.text.SecurityOptions;
import io.osmia.model.GoDuration;
import io.osmia.model.ImageReference;
import io.osmia.model.SecretVariables;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.FileTarget;
import io.osmia.wire.swarmkit.HealthConfig;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Privileges;
import io.osmia.wire.swarmkit.SecretReference;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the keys of a service that describe its container. */
public final class ContainerSpecs {

    private static final Pattern HOST = Pattern.compile("([^:=\\s]+)[:=]\\s*\\[?([^\\]\\s]+)]?");
    private static final String ALL_CAPABILITIES = "ALL";
    static final int READABLE_BY_ALL = 0444;
    private static final int HIGHEST_MODE = 07777;
    private static final int HIGHEST_OOM_SCORE = 1000;

    private enum Isolation {
        DEFAULT, PROCESS, HYPERV
    }

    private final Namespace namespace;
    private final Definitions definitions;

    ContainerSpecs(Namespace namespace, Definitions definitions) {
        this.namespace = namespace;
        this.definitions = definitions;
    }

    ContainerSpec of(Value service) {
        if (!service.has("image")) {
            throw service.problem("service " + service.key() + " needs 'image'");
        }
        ContainerSpec.Builder spec = ContainerSpec.newBuilder()
                .setImage(service.get("image").parse(ContainerSpecs::image))
                .putAllLabels(namespace.labels(service))
                .addAllCommand(service.get("entrypoint").texts())
                .addAllArgs(service.get("command").texts())
                .addAllEnv(service.get("environment").map().values().stream()
                        .map(variable -> variable.key() + (variable.isSet() ? "=" + variable.text() : "")).sorted()
                        .toList())
                .setHostname(service.get("hostname").text(""))
                .setDir(service.get("working_dir").text(""))
                .setUser(service.get("user").text(""))
                .addAllGroups(service.get("group_add").texts())
                .setTty(service.get("tty").isTrue())
                .setOpenStdin(service.get("stdin_open").isTrue())
                .setReadOnly(service.get("read_only").isTrue())
                .setStopSignal(service.get("stop_signal").text(""))
                .addAllHosts(service.get("extra_hosts").list().stream().map(host -> host.parse(ContainerSpecs::host))
                        .toList())
                .addAllMounts(service.get("volumes").list().stream().map(this::mount).toList());
        if (service.has("init")) {
            spec.setInit(BoolValue.of(service.get("init").isTrue()));
        }
        duration(service.get("stop_grace_period")).ifPresent(spec::setStopGracePeriod);
        if (service.has("healthcheck")) {
            spec.setHealthcheck(health(service.get("healthcheck")));
        }
        dns(service, spec);
        kernel(service, spec);
        references(service, "secrets").forEach(
                reference -> spec.addSecretsBuilder().setSecretName(reference.getKey()).setFile(reference.getValue()));
        for (String name : SecretVariables.unreferenced(spec.getEnvList(), spec.getSecretsList())) {
            spec.addSecretsBuilder()
                    .setSecretName(namespace.nameOf(definitions.use("secrets", name, service.get("environment"))))
                    .getFileBuilder().setName(name).setUid("0").setGid("0").setMode(READABLE_BY_ALL);
        }
        // An exported file lists all secrets, and has to give the same order.
        List<SecretReference> secrets =
                spec.getSecretsList().stream().sorted(Comparator.comparing(SecretReference::getSecretName)).toList();
        spec.clearSecrets().addAllSecrets(secrets);
        references(service, "configs").forEach(
                reference -> spec.addConfigsBuilder().setConfigName(reference.getKey()).setFile(reference.getValue()));
        return spec.build();
    }

    static Optional<Duration> duration(Value value) {
        return value.isSet() ? Optional.of(value.parse(GoDuration::parse)) : Optional.empty();
    }

    static Duration durationOrZero(Value value) {
        return duration(value).orElse(Duration.getDefaultInstance());
    }

    /** Docker's short name, with a tag unless there is a digest. */
    public static String image(String text) {
        ImageReference image = ImageReference.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + text + "' is not the name of an image, such as nginx:1.27"));
        String full = image + (image.tag().isEmpty() && image.digest().isEmpty() ? ":latest" : "");
        return full.replaceFirst("^docker\\.io/(library/(?!.*/))?", "");
    }

    private static String host(String text) {
        Matcher entry = HOST.matcher(text);
        if (!entry.matches()) {
            throw new IllegalArgumentException("write '" + text + "' as NAME:ADDRESS");
        }
        return entry.group(2) + " " + entry.group(1);
    }

    private static HealthConfig health(Value health) {
        boolean disabled = health.get("disable").isTrue();
        List<String> test = health.get("test").texts();
        if (!test.isEmpty() && !List.of("CMD", "CMD-SHELL", "NONE").contains(test.getFirst())) {
            throw health.get("test").problem("a list for 'test' begins with CMD, CMD-SHELL or NONE");
        }
        Value settings = disabled ? health.with(null) : health;
        return HealthConfig.newBuilder()
                .addAllTest(disabled ? List.of("NONE") : test)
                .setInterval(durationOrZero(settings.get("interval")))
                .setTimeout(durationOrZero(settings.get("timeout")))
                .setStartPeriod(durationOrZero(settings.get("start_period")))
                .setStartInterval(durationOrZero(settings.get("start_interval")))
                .setRetries((int) settings.get("retries").number(0, Integer.MAX_VALUE, 0))
                .build();
    }

    private static void dns(Value service, ContainerSpec.Builder spec) {
        ContainerSpec.DNSConfig dns = ContainerSpec.DNSConfig.newBuilder()
                .addAllNameservers(service.get("dns").texts())
                .addAllSearch(service.get("dns_search").texts())
                .addAllOptions(service.get("dns_opt").texts())
                .build();
        if (dns.getSerializedSize() > 0) {
            spec.setDnsConfig(dns);
        }
    }

    private static void kernel(Value service, ContainerSpec.Builder spec) {
        Value options = service.get("security_opt");
        Set<String> added = capabilities(service.get("cap_add"));
        spec.setPrivileges(options.with("").<Privileges>parse(_ -> SecurityOptions.parse(options.texts())))
                .addAllCapabilityAdd(added)
                .addAllCapabilityDrop(
                        capabilities(service.get("cap_drop")).stream().filter(name -> !added.contains(name)).toList())
                .putAllSysctls(service.get("sysctls").textMap())
                .setIsolationValue(service.get("isolation").oneOf(Isolation.DEFAULT).ordinal())
                .setOomScoreAdj(service.get("oom_score_adj").number(-HIGHEST_OOM_SCORE, HIGHEST_OOM_SCORE, 0))
                .setPidsLimit(
                        service.get("deploy").get("resources").get("limits").get("pids").number(-1, Long.MAX_VALUE, 0));
        new TreeMap<>(service.get("ulimits").map()).forEach((name, limit) -> {
            if (!limit.isText() && !(limit.has("soft") && limit.has("hard"))) {
                throw limit.problem("'" + name + "' needs a number, or both 'soft' and 'hard'");
            }
            spec.addUlimitsBuilder().setName(name)
                    .setSoft((limit.isMap() ? limit.get("soft") : limit).number(-1, Long.MAX_VALUE, 0))
                    .setHard((limit.isMap() ? limit.get("hard") : limit).number(-1, Long.MAX_VALUE, 0));
        });
    }

    private static Set<String> capabilities(Value list) {
        List<String> names = list.texts().stream().map(name -> name.strip().toUpperCase(Locale.ROOT)).toList();
        return names.contains(ALL_CAPABILITIES)
                ? Set.of(ALL_CAPABILITIES)
                : names.stream().map(name -> name.startsWith("CAP_") ? name : "CAP_" + name)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The files of a service by the names of their secrets or configs. */
    private Stream<Map.Entry<String, FileTarget>> references(Value service, String section) {
        return service.get(section).list().stream()
                .map(reference -> Map.entry(
                        namespace.nameOf(definitions.use(section, reference.get("source").text(), reference)),
                        FileTarget.newBuilder()
                                .setName(reference.get("target").text(reference.get("source").text()))
                                .setUid(reference.get("uid").text("0"))
                                .setGid(reference.get("gid").text("0"))
                                .setMode((int) reference.get("mode").number(0, HIGHEST_MODE, READABLE_BY_ALL))
                                .build()))
                .sorted(Map.Entry.comparingByKey());
    }

    private Mount mount(Value mount) {
        if (mount.get("type").text("").equals("image")) {
            throw mount.problem(
                    "a service cannot mount an image; copy its files into a volume or into the service's image");
        }
        Mount.Type type = mount.get("type").oneOf(Mount.Type.VOLUME);
        String source = mount.get("source").text("");
        Stream.of("bind", "volume", "tmpfs").filter(key -> mount.has(key) && !key.equals(Value.word(type)))
                .forEach(key -> {
                    throw mount
                            .problem("a mount of the type " + Value.word(type) + " has no options of the type " + key);
                });
        if (type != Mount.Type.VOLUME && source.isEmpty() != (type == Mount.Type.TMPFS)) {
            throw mount.problem("a mount of the type " + Value.word(type) + (source.isEmpty() ? " needs a" : " has no")
                    + " source");
        }
        Mount.Builder spec = Mount.newBuilder().setType(type).setSource(source)
                .setTarget(mount.get("target").text())
                .setReadonly(mount.get("read_only").isTrue());
        if (!spec.getTarget().matches("(?s)(/|\\{\\{|\\\\|[A-Za-z]:).*")) {
            throw mount.problem("the target '" + spec.getTarget() + "' of a mount has to be an absolute path");
        }
        if (mount.has("bind")) {
            spec.getBindOptionsBuilder()
                    .setPropagation(mount.get("bind").get("propagation").oneOf(Mount.BindOptions.Propagation.RPRIVATE));
            mount.get("bind").get("recursive").oneOf(BindRecursion.ENABLED).applyTo(spec.getBindOptionsBuilder());
        }
        if (mount.get(StackSpecs.CREATES_SOURCE).isTrue()) {
            spec.getBindOptionsBuilder().setCreatemountpoint(true);
        }
        if (mount.has("tmpfs")) {
            Value size = mount.get("tmpfs").get("size");
            spec.getTmpfsOptionsBuilder().setSizeBytes(size.isSet() ? size.parse(Amount::bytes) : 0)
                    .setOptions(mount.get("tmpfs").get("options").text(""))
                    .setMode((int) mount.get("tmpfs").get("mode").number(0, HIGHEST_MODE, 0));
        }
        if (type == Mount.Type.VOLUME && !source.isEmpty()) {
            volume(mount.get("volume"), definitions.use("volumes", source, mount), spec);
        } else if (type == Mount.Type.CLUSTER && !source.startsWith("group:")) {
            spec.setSource(namespace.nameOf(definitions.use("volumes", source, mount)));
        }
        mount.get("volume").get("labels").textMap()
                .forEach((key, value) -> spec.getVolumeOptionsBuilder().putLabels(key, value));
        return spec.build();
    }

    private void volume(Value options, Value definition, Mount.Builder spec) {
        Mount.VolumeOptions.Builder volume = spec.setSource(namespace.nameOf(definition)).getVolumeOptionsBuilder()
                .setNocopy(options.get("nocopy").isTrue())
                .setSubpath(options.get("subpath").text(""));
        if (!definition.get("external").isTrue()) {
            volume.putAllLabels(namespace.labels(definition));
            if (definition.has("driver") || definition.has("driver_opts")) {
                volume.setDriverConfig(StackSpecs.driver(definition, ""));
            }
        }
    }
}
