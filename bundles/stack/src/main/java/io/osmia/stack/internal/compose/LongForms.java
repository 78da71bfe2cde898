package io.osmia.stack.internal.compose;

import io.osmia.client.text.PortText;
import io.osmia.model.SecretVariables;
import io.osmia.settings.PortAddresses;
import io.osmia.settings.PortAddresses.Binding;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.internal.yaml.Value.Style;
import io.osmia.stack.internal.yaml.YamlNumbers;
import io.osmia.stack.model.FileSource;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.text.EnvFile;
import io.osmia.wire.swarmkit.PortConfig;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Rewrites the short forms of one file, makes its paths absolute and reads its env files, so that later steps see one form. */
public final class LongForms {

    /** In Compose mode, the key of a bind mount with its source relative to the project or to {@code ~}. */
    public static final String PROJECT_PATH = "x-project-path";

    /** The key of a mount with the option z or Z of its short form. */
    public static final String RELABEL = "x-relabel";
    /** The key of a build with the folder of its file, which is the default context. */
    public static final String BUILD_FOLDER = "x-folder";

    /** The key of the variables in an entry of {@code env_file}. */
    static final String FILE_VARIABLES = "variables";

    private static final Pattern REWRITTEN_BY_COMPOSE = Pattern.compile("^[\\s\"']|\\s$| #|\\$[${A-Za-z_]");
    private static final int MOST_PORTS = 20_000;

    private final FileSource fileSource;
    private final boolean compose;
    private final Path project;
    private final Path folder;
    private final Map<String, String> variables;
    private final Findings findings;
    private final StackBudget budget;
    private int ports;

    /** @param folder relative paths start here */
    LongForms(StackInput input, Path folder, Map<String, String> variables, Findings findings, StackBudget budget) {
        this.fileSource = input.source();
        this.compose = input.compose();
        this.project = fileSource.workingFolder().resolve(input.folder()).normalize();
        this.folder = folder;
        this.variables = variables;
        this.findings = findings;
        this.budget = budget;
    }

    Value service(Value service) {
        Value result = service
                .change("environment",
                        written -> pairs(written.isMap() ? written.changeEach(LongForms::secretVariable) : written)
                                .changeEach(this::inherited))
                .change("env_file", files -> asList(files).changeEach(this::envFile))
                .change("command", this::words)
                .change("entrypoint", this::words)
                .change("build", this::build)
                .change("labels", this::pairs)
                .change("sysctls", this::pairs)
                .change("deploy", deploy -> deploy.change("labels", this::pairs))
                .change("logging", logging -> logging.change("options", this::pairs))
                .change("healthcheck", health -> health.change("test",
                        test -> test.isText() ? test.with(List.of(test.with("CMD-SHELL"), test)) : test))
                .change("extra_hosts", LongForms::hosts)
                .change("networks", networks -> networks.isList() ? named(networks) : networks)
                .change("depends_on", services -> services.isList() ? named(services) : services)
                .change("ports", list -> list.with(list.list().stream().flatMap(this::port).toList()))
                .change("volumes",
                        list -> list.with(list.list().stream().map(this::mount).map(budget::count).toList()));
        for (String key : List.of("dns", "dns_search", "dns_opt", "tmpfs")) {
            result = result.change(key, LongForms::asList);
        }
        for (String key : List.of("secrets", "configs")) {
            result = result.change(key, list -> list.with(list.list().stream()
                    .map(item -> item.isText() ? item.with(null).put("source", item.text())
                            : item.change("mode", LongForms::mode))
                    .toList()));
        }
        return result;
    }

    /** A network, volume, secret or config. */
    Value definition(Value definition) {
        Value external = definition.get("external");
        if (external.isMap() && external.has("name") && definition.has("name")) {
            throw external
                    .problem("'external' and '" + definition.key() + "' both have a name; write 'external: true'");
        }
        Value result = external.isMap()
                ? definition.put("external", true)
                        .put(external.has("name") ? external.get("name") : definition.get("name"))
                : definition;
        return result.change("labels", this::pairs).change("driver_opts", this::pairs)
                .change("driver_opts", this::boundDevice).change("file", file -> file.with(path(file).toString()));
    }

    /** Compose resolves the folder of a volume that is a bind mount. */
    private Value boundDevice(Value options) {
        Value device = options.get("device");
        if (!compose || !options.get("o").text("").equals("bind") || device.text("/").startsWith("/")) {
            return options;
        }
        Value mount = ofProject(device.with(null).put(device.named("source")), device.text());
        return options.put(mount.get("source").named("device")).put(mount.get(PROJECT_PATH));
    }

    Path path(Value name) {
        String home = variables.get("HOME");
        Path path = name.parse(text -> folder
                .resolve(home != null && (text + "/").startsWith("~/") ? home + text.substring(1) : text).normalize());
        budget.countBytes(path.toString().length());
        return path;
    }

    /** {@code PASSWORD: {secret: db}} */
    private static Value secretVariable(Value value) {
        return value.isMap() && value.map().size() == 1 && value.has("secret")
                ? value.with(SecretVariables.template(value.get("secret").text()))
                : value;
    }

    static Value asList(Value value) {
        return value.isText() ? value.with(List.of(value)) : value;
    }

    /** Permissions in quotes or from a variable are octal, as for chmod. */
    public static Value mode(Value mode) {
        if (mode.style() == Style.PLAIN) {
            return mode;
        }
        if (!mode.text().matches("(0o)?[0-7]+")) {
            throw mode.problem("'mode' must be an octal number such as 0440, not '" + mode.text() + "'");
        }
        return new Value(mode.file(), mode.line(), mode.key(), mode.text().replaceFirst("^(0o?)?", "0"), Style.PLAIN);
    }

    private Value words(Value command) {
        if (!command.isText()) {
            return command;
        }
        List<String> words = command.parse(text -> CommandWords.of(text, compose));
        budget.countEntries(words.size());
        if (!compose && words.stream().anyMatch(word -> word.matches("[;&|<>]+"))) {
            findings.unlikeCompose(command, command.key());
        }
        return command.with(words.stream().map(command::with).toList());
    }

    private Value build(Value written) {
        return (written.isText() ? written.with(null).put("context", written.text()) : written)
                .put(BUILD_FOLDER, folder.toString())
                .change("context", this::context)
                .change("additional_contexts", contexts -> pairs(contexts).changeEach(this::context))
                .change("args", arguments -> pairs(arguments).changeEach(this::inherited))
                .change("labels", this::pairs)
                .change("extra_hosts", LongForms::hosts);
    }

    /** A URL stays as it is. */
    private Value context(Value context) {
        return context.text().matches("(?s)\\w[\\w@.-]*:.*") ? context : context.with(path(context).toString());
    }

    private static Value named(Value list) {
        Map<String, Value> entries = new LinkedHashMap<>();
        list.list().forEach(item -> entries.put(item.text(), item.child(item.text(), null)));
        return list.with(entries);
    }

    private static Value hosts(Value hosts) {
        return hosts.isList() ? hosts
                : hosts.with(hosts.map().values().stream()
                        .flatMap(host -> asList(host).list().stream()
                                .map(address -> address.with(host.key() + ":" + address.text())))
                        .sorted(Comparator.comparing(Value::text))
                        .toList());
    }

    /** A mapping, from a mapping or from a list of {@code KEY=VALUE}. */
    private Value pairs(Value value) {
        Map<String, Value> entries = new LinkedHashMap<>();
        if (value.isList()) {
            value.list().forEach(item -> put(entries, item, item.text()));
        } else {
            value.map().forEach((key, entry) -> entries.put(key, asText(entry)));
        }
        return value.with(entries);
    }

    private static void put(Map<String, Value> entries, Value at, String pair) {
        String[] parts = pair.split("=", 2);
        if (parts[0].isEmpty()) {
            throw at.problem("an entry of '" + at.key() + "' has no name; write KEY=VALUE");
        }
        entries.put(parts[0], at.child(parts[0], parts.length == 2 ? parts[1] : null).withUnset(at.unset()));
    }

    private static Value asText(Value value) {
        String written = value.text("");
        return value.style() == Style.PLAIN && !YamlNumbers.reprinted(written).equals(written)
                ? new Value(value.file(), value.line(), value.key(), written, Style.NUMERAL)
                : value;
    }

    /** The entry with the variables of its file, which {@link Merge#withEnvFiles} moves into the environment. */
    private Value envFile(Value file) {
        Path path = path(file.isMap() ? file.get("path") : file);
        if (compose) {
            return (file.isMap() ? file : file.with(null)).put("path", path.toString());
        }
        Map<String, Value> entries = new LinkedHashMap<>();
        Map<String, String> added = fileSource.addedVariables(path);
        boolean required = !file.isMap() || !file.has("required") || file.get("required").isTrue();
        if ((required && added.isEmpty()) || fileSource.exists(path)) {
            pairsIn(path, file).forEach(pair -> put(entries, file, pair));
        }
        if (entries.values().stream().anyMatch(value -> REWRITTEN_BY_COMPOSE.matcher(value.text("")).find())) {
            findings.unlikeCompose(file, "env_file");
        }
        added.forEach((name, value) -> entries.put(name, file.child(name, value)));
        budget.countEntries(entries.size());
        return file.with(null).put("path", path.toString())
                .put(file.child(FILE_VARIABLES, entries).changeEach(this::inherited));
    }

    private List<String> pairsIn(Path path, Value at) {
        byte[] content = InputFiles.bytes(fileSource, path, at.position() + ": ");
        try {
            return EnvFile.variables(path.toString(), InputFiles.lines(path.toString(), content), variables,
                    findings::warn);
        } catch (IllegalArgumentException e) {
            throw new StackException(String.valueOf(e.getMessage()));
        }
    }

    /** Docker takes an empty variable from the environment too, not only one without a value. */
    private Value inherited(Value variable) {
        String own = variables.get(variable.key());
        if (own == null && !variable.isSet()) {
            return variable.withUnset(new Value.Unset(variable.key(), false));
        }
        if (own == null || !variable.text("").isEmpty() || variable.style() == Style.REPLACING
                || (compose && variable.isSet())) {
            return variable;
        }
        if (variable.isSet() && !own.isEmpty()) {
            findings.warn(variable, variable.key() + " is empty, so it gets its value from your environment");
        }
        return variable.with(own).withUnset(null);
    }

    /** One entry for each port of a range. */
    private Stream<Value> port(Value port) {
        if (port.isMap() && !port.get("published").text("").contains("-")) {
            return Stream.of(port);
        }
        String text = port.isMap() ? port.get("published").text() + ":" + port.get("target").text() : port.text();
        if (port.incomplete().findAny().isPresent()) {
            return Stream.of(unreadable(port));
        }
        List<Binding> range = port.with(text.replaceFirst("^::?", "")).parse(form -> PortText.parse(form).toList());
        ports += range.size();
        if (ports > MOST_PORTS) {
            throw port.problem(
                    "the file publishes more than " + MOST_PORTS + " ports; use the network 'host' for large ranges");
        }
        return range.stream().flatMap(one -> longPort(port, one)).map(budget::count);
    }

    /** Stands for a port or mount that lacks a part. {@link UnsetVariables} refuses it if it is still there after merging. */
    private static Value unreadable(Value written) {
        return written.isMap() ? written : written.with(null).put("target", written.text());
    }

    private static Stream<Value> longPort(Value written, Binding one) {
        PortConfig port = one.port();
        Value entry = (written.isMap() ? written
                : written.with(null).put("mode", Value.word(port.getPublishMode()))
                        .put("protocol", Value.word(port.getProtocol())))
                .put("target", port.getTargetPort())
                .put("published", port.getPublishedPort());
        return one.addresses().isEmpty() ? Stream.of(entry)
                : one.addresses().stream().map(address -> entry.put("host_ip",
                        address.equals(PortAddresses.IPV6) ? "::" : PortAddresses.text(address)));
    }

    private Value mount(Value written) {
        if (written.incomplete().findAny().isPresent()) {
            return unreadable(written);
        }
        Value mount = (written.isMap() ? written : shortMount(written))
                .change("volume", volume -> volume.change("labels", this::pairs))
                .change("tmpfs", tmpfs -> tmpfs.change("mode", LongForms::mode));
        String source = mount.get("source").text("");
        if (!compose && source.isEmpty() && mount.get("type").text("volume").equals("volume")) {
            findings.unlikeCompose(written, "a volume without a name");
        }
        if (source.isEmpty() || !mount.get("type").text("").equals("bind")) {
            return mount;
        }
        return compose ? ofProject(mount, source)
                : source.startsWith("/") ? mount : mount.change("source", this::absolute);
    }

    /** An absolute path within the project counts too, since {@code ${PWD}} gives one. */
    private Value ofProject(Value mount, String written) {
        Path path = path(mount.get("source"));
        if (written.startsWith("/") && !(project.getNameCount() > 1 && path.startsWith(project))) {
            return mount.put("source", path.toString());
        }
        String relative = (written.startsWith("~") ? Path.of(written).normalize()
                : path.isAbsolute() == project.isAbsolute() ? project.relativize(path) : path).toString();
        return mount.put("source", path.toString().isEmpty() ? "." : path.toString()).put(PROJECT_PATH,
                relative.isEmpty() ? "." : relative);
    }

    private Value absolute(Value source) {
        findings.unlikeCompose(source, "a mount of a relative path");
        Path path = path(source);
        if (!path.isAbsolute()) {
            throw source.problem("an uploaded stack file cannot mount the relative path '" + source.text()
                    + "'; give the absolute path on the nodes, or use a config or a volume");
        }
        return source.with(path.toString());
    }

    private Value shortMount(Value written) {
        List<String> parts = List.of(written.text().split(":", -1));
        if (parts.size() > 3 || parts.contains("")) {
            throw written.problem("write the volume '" + written.text() + "' as SOURCE:TARGET or SOURCE:TARGET:ro");
        }
        Value mount = written.with(null).put("type",
                parts.size() > 1 && parts.getFirst().matches("(?s)[./~].*") ? "bind" : "volume");
        if (parts.size() == 1) {
            return mount.put("target", parts.getFirst());
        }
        mount = mount.put("source", parts.get(0)).put("target", parts.get(1));
        for (String option : parts.size() == 3 ? parts.get(2).split(",", -1) : new String[0]) {
            switch (option) {
                case "ro", "rw" -> mount = mount.put("read_only", option.equals("ro"));
                case "nocopy" -> mount = mount.put(mount.get("volume").put("nocopy", true));
                case "private", "rprivate", "shared", "rshared", "slave", "rslave" ->
                    mount = mount.put(mount.get("bind").put("propagation", option));
                case String label when compose && label.matches("[zZ]") -> mount = mount.put(RELABEL, label);
                default -> findings.harmless(written, "the mount option " + option);
            }
        }
        return mount;
    }
}
