package io.osmia.stack.internal.spec;

import com.google.protobuf.ByteString;
import io.osmia.stack.internal.compose.InputFiles;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The objects that a document asks for. Services refer to the others by name, not yet by id. Configs have the form of secrets, which
 * has the same fields and one more.
 */
public record StackSpecs(
        Namespace namespace,
        List<Declared<NetworkSpec>> networks,
        List<Declared<SecretSpec>> secrets,
        List<Declared<SecretSpec>> configs,
        List<Declared<ServiceSpec>> services) {

    /** The key of a bind mount whose source the node creates. A file cannot set it. */
    public static final String CREATES_SOURCE = "x-creates-source";

    /**
     * @param external whether the object has to exist already; only its name counts then
     * @param source its entry in the document
     */
    public record Declared<T>(String name, T spec, boolean external, Value source) {}

    /** @param variables for secrets and configs with the key {@code environment} */
    public static StackSpecs of(Namespace namespace, Value document, Map<String, String> variables, StackInput input,
            Findings findings) {
        Definitions definitions = new Definitions(document, input);
        ComposeServices converter = new ComposeServices(namespace, definitions, findings);
        DependsOn dependsOn = new DependsOn(namespace, document.get("services"), findings);
        List<Declared<ServiceSpec>> services = new ArrayList<>();
        new TreeMap<>(document.get("services").map()).forEach((key, service) -> findings.attempt(
                () -> services.add(new Declared<>(namespace.scoped(key),
                        dependsOn.added(converter.of(service), service), false, service))));
        Function<Value, SecretSpec> payload = definition -> payload(namespace, definition, variables, input);
        StackSpecs specs = new StackSpecs(namespace,
                declared(namespace, definitions.used("networks"), definition -> network(namespace, definition),
                        findings),
                declared(namespace, document.get("secrets").map().values(), payload, findings),
                declared(namespace, document.get("configs").map().values(), payload, findings),
                DependsOn.sorted(services));
        findings.throwIfAny();
        definitions.used("networks").stream().map(network -> network.get("driver"))
                .filter(driver -> driver.text("").equals("bridge"))
                .forEach(driver -> findings.unlikeCompose(driver, "driver: bridge"));
        Stream.of("networks", "volumes").flatMap(definitions::unused)
                .forEach(unused -> findings.harmless(unused, "the unused '" + unused.key() + "'"));
        Stream.of("networks", "volumes", "secrets", "configs")
                .flatMap(section -> document.get(section).map().values().stream())
                .filter(definition -> definition.get("external").isTrue())
                .flatMap(definition -> definition.without("external").without("name").map().values().stream())
                .forEach(entry -> findings.warn(entry, "'" + entry.key() + "' has no effect together with 'external'"));
        return specs;
    }

    private static <T> List<Declared<T>> declared(Namespace namespace, Collection<Value> definitions,
            Function<Value, T> spec, Findings findings) {
        Map<String, Declared<T>> byName = new TreeMap<>();
        definitions.forEach(definition -> findings.attempt(() -> {
            Declared<T> declared = new Declared<>(namespace.nameOf(definition), spec.apply(definition),
                    definition.get("external").isTrue(), definition);
            Declared<T> other = byName.put(declared.name(), declared);
            if (other != null && !(other.external() && declared.external())) {
                throw definition.problem("'" + other.source().key() + "' has the name " + declared.name()
                        + " too; give one of them another 'name'");
            }
        }));
        return List.copyOf(byName.values());
    }

    private static NetworkSpec network(Namespace namespace, Value definition) {
        NetworkSpec.Builder spec = NetworkSpec.newBuilder()
                .setAnnotations(namespace.annotations(definition))
                .setDriverConfig(driver(definition, "overlay"))
                .setInternal(definition.get("internal").isTrue())
                .setAttachable(definition.get("attachable").isTrue());
        Value ipam = definition.get("ipam");
        if (ipam.has("driver") || !ipam.get("config").list().isEmpty()) {
            spec.getIpamBuilder().getDriverBuilder().setName(ipam.get("driver").text("default"));
            ipam.get("config").list().forEach(config -> spec.getIpamBuilder().addConfigsBuilder()
                    .setSubnet(config.get("subnet").text())
                    .setRange(config.get("ip_range").text(""))
                    .setGateway(config.get("gateway").text("")));
        }
        return spec.build();
    }

    static Driver driver(Value definition, String otherwise) {
        return Driver.newBuilder().setName(definition.get("driver").text(otherwise))
                .putAllOptions(definition.get("driver_opts").textMap()).build();
    }

    private static SecretSpec payload(Namespace namespace, Value definition, Map<String, String> variables,
            StackInput input) {
        SecretSpec.Builder spec = SecretSpec.newBuilder().setAnnotations(namespace.annotations(definition));
        if (definition.get("external").isTrue()) {
            return spec.build();
        }
        if (Stream.of("file", "environment", "content", "driver").filter(definition::has).count() != 1) {
            throw definition
                    .problem("'" + definition.key() + "' needs exactly one source, such as 'file' or 'external: true'");
        }
        if (definition.has("template_driver")) {
            spec.getTemplatingBuilder().setName(definition.get("template_driver").text());
        }
        if (definition.has("driver")) {
            return spec.setDriver(driver(definition, "")).build();
        }
        Value file = definition.get("file");
        spec.setData(file.isSet()
                ? ByteString.copyFrom(InputFiles.bytes(input.source(), Path.of(file.text()), file.position() + ": "))
                : ByteString.copyFromUtf8(definition.get("content")
                        .text(variables.getOrDefault(definition.get("environment").text(""), ""))));
        input.expanded(spec.getData()::size);
        if (spec.getData().isEmpty()) {
            throw definition.problem("'" + definition.key() + "' is empty"
                    + (definition.has("environment") ? "; set the variable " + definition.get("environment").text()
                            : ""));
        }
        return spec.build();
    }
}
