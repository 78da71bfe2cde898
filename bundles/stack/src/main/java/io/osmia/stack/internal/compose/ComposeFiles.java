package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.text.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the files of a stack into one document in long form. */
public final class ComposeFiles {

    private static final String STANDARD_INPUT = "-";
    private static final String PROJECT_NAME = "COMPOSE_PROJECT_NAME";
    private static final int LONGEST_EXTENSION = 10;
    private static final List<String> DEFINITIONS = List.of("networks", "volumes", "secrets", "configs");

    /** One file after its variables were expanded. */
    private record Source(Value document, LongForms forms) {}

    private final StackInput input;
    private final Findings findings;
    private final Variables variables;
    private final StackBudget budget;
    private final Map<Path, Source> extended = new HashMap<>();

    private List<String> keys = List.of();

    public ComposeFiles(StackInput input, Findings findings) {
        this(input, findings, input.environment(), input.envFiles(), new StackBudget(input::expanded));
    }

    private ComposeFiles(StackInput input, Findings findings, Map<String, String> environment, List<Path> envFiles,
            StackBudget budget) {
        this.input = input;
        this.findings = findings;
        this.budget = budget;
        budget.countEntries(environment.size());
        this.variables = new Variables(environment, findings, budget, input.compose());
        for (Path file : envFiles) {
            DotEnv.read(file.toString(),
                    InputFiles.lines(file.toString(), InputFiles.bytes(input.source(), file, "")),
                    environment, variables, false);
        }
    }

    /** The environment, and the variables of {@code .env}. */
    public Map<String, String> variables() {
        return variables.values();
    }

    /**
     * In Compose mode, the key {@code name} of the result has the name of the stack.
     *
     * @param name empty to take the name that Compose gives the project
     * @param named services whose profiles become active
     */
    public Value read(String name, List<String> named) {
        Path folder = input.source().workingFolder().resolve(input.folder()).normalize();
        List<Value> files = input.files().stream().map(file -> written(file, "")).toList();
        String project = name.isEmpty() ? projectName(files, folder) : name;
        if (input.compose()) {
            variables.define(PROJECT_NAME, project);
        } else if (files.size() == 1) {
            ProjectFiles.override(input.files().getFirst(), input.source()).ifPresent(
                    override -> findings.unlikeCompose(files.getFirst(),
                            override + ", which is read if -c is omitted"));
        }
        Value merged = merged(files, folder).change("services", services -> findings.changeEach(
                ofActiveProfiles(services, named),
                input.compose() ? new EnvFiles(input.source(), budget, variables(), findings)::resolve
                        : Merge::withEnvFiles));
        if (input.compose()) {
            merged = merged.put("name", project);
            Keys.checkCompose(merged, findings);
        } else {
            Keys.checkStack(merged, findings);
        }
        UnsetVariables.check(merged, findings);
        findings.throwIfAny();
        if (merged.get("services").map().isEmpty()) {
            throw merged.problem("there are no services; a stack file has them below 'services:'");
        }
        return merged;
    }

    /** Needs none of the variables and files of the services. */
    public String projectName() {
        return projectName(input.files().stream().map(file -> written(file, "")).toList(),
                input.source().workingFolder().resolve(input.folder()).normalize());
    }

    private String projectName(List<Value> files, Path folder) {
        return Stream.of(Stream.ofNullable(variables().get(PROJECT_NAME)),
                files.reversed().stream().map(file -> variables.expand(file.get("name")).text("")),
                Stream.ofNullable(folder.getFileName()).map(Path::toString)).flatMap(names -> names)
                .map(name -> name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "").replaceFirst("^[_-]+", ""))
                .filter(name -> !name.isEmpty()).findFirst()
                .orElseThrow(() -> new StackException(
                        "the folder " + folder + " cannot be used as the stack's name; name it in the command"));
    }

    private Value merged(List<Value> files, Path folder) {
        return files.stream().map(file -> withIncludes(source(file, folder)))
                .reduce(input.compose() ? Merge::composeDocuments : Merge::documents).orElseThrow();
    }

    private Value withIncludes(Source source) {
        return Stream
                .concat(source.document().get("include").list().stream().map(entry -> included(entry, source.forms())),
                        Stream.of(longForm(source).without("include")))
                .reduce(Merge::composeDocuments).orElseThrow();
    }

    /** An included project has its own folder and its own {@code .env}. */
    private Value included(Value written, LongForms forms) {
        Value entry = written.isText() ? written.with(null).put("path", written.text()) : written;
        List<Path> files = LongForms.asList(entry.get("path")).list().stream().map(forms::path).toList();
        if (files.isEmpty()) {
            throw entry.problem("an entry of 'include' needs a 'path'");
        }
        Path folder = entry.has("project_directory") ? forms.path(entry.get("project_directory"))
                : files.getFirst().resolveSibling("");
        List<Path> envFiles = entry.has("env_file")
                ? LongForms.asList(entry.get("env_file")).list().stream().map(forms::path).toList()
                : Stream.of(folder.resolve(".env"))
                        .filter(file -> file.isAbsolute() || input.source() instanceof TreeFiles)
                        .filter(input.source()::exists).toList();
        List<Value> documents =
                files.stream().map(file -> budget.countInclude(entry, written(file, entry.position() + ": "))).toList();
        return new ComposeFiles(input, findings, variables(), envFiles, budget).merged(documents, folder);
    }

    private Value written(Path file, String origin) {
        boolean piped = file.toString().equals(STANDARD_INPUT);
        Value written = InputFiles.yaml(piped ? "standard input" : file.toString(),
                piped ? standardInput() : InputFiles.bytes(input.source(), file, origin), findings).without("version");
        if (input.source() instanceof TreeFiles && written.map().values().stream().noneMatch(Value::isSet)) {
            // Nobody confirms such a deployment, and it would prune the services of a file that was emptied by mistake.
            throw new StackException(origin + file + " is empty; restore it, or remove it from the project");
        }
        input.expanded(written::size);
        Value effective = input.compose() ? Keys.ofCompose(written, findings) : Keys.effective(written, findings);
        findings.throwIfAny();
        return effective;
    }

    private Source source(Value written, Path folder) {
        return new Source(variables.expand(written),
                new LongForms(input, folder, variables.values(), findings, budget));
    }

    private byte[] standardInput() {
        try {
            return InputFiles.bytes(input.in());
        } catch (IOException e) {
            throw new StackException(FileErrors.text("standard input", e));
        }
    }

    private Value longForm(Source source) {
        Value document = source.document().change("services",
                services -> each(services, service -> service(service, source, 0)));
        for (String section : DEFINITIONS) {
            document = document.change(section, definitions -> each(definitions, source.forms()::definition));
        }
        findings.throwIfAny();
        return document;
    }

    private Value each(Value section, UnaryOperator<Value> change) {
        return findings.changeEach(section, entry -> budget.countFinished(change.apply(entry)));
    }

    private Value service(Value service, Source source, int depth) {
        Value base = service.get("extends");
        if (!base.isSet()) {
            return source.forms().service(service);
        }
        if (depth == LONGEST_EXTENSION) {
            throw base
                    .problem("'extends' forms a cycle, or leads through more than " + LONGEST_EXTENSION + " services");
        }
        Source other = source;
        if (base.isMap() && base.has("file")) {
            other = extended.computeIfAbsent(source.forms().path(base.get("file")),
                    file -> source(written(file, base.position() + ": "), file.resolveSibling("")));
        }
        String name = (base.isMap() ? base.get("service") : base).text();
        Value found = other.document().get("services").get(name);
        if (!found.isSet()) {
            throw base.problem("there is no service '" + name + "' in " + other.document().file());
        }
        return service.with(Merge.EXTENSION
                .services(service(found, other, depth + 1), source.forms().service(service.without("extends"))).map());
    }

    /** After {@link #read}: the names of all services, including those of inactive profiles. */
    public List<String> keys() {
        return keys;
    }

    private Value ofActiveProfiles(Value services, List<String> named) {
        keys = List.copyOf(services.map().keySet());
        List<String> active = new ArrayList<>(
                List.of(variables.values().getOrDefault("COMPOSE_PROFILES", "").split("\\s*,\\s*", -1)));
        named.forEach(key -> active.addAll(services.get(key).get("profiles").texts()));
        Map<String, Value> kept = new LinkedHashMap<>();
        services.map().forEach((name, service) -> {
            List<String> profiles = service.get("profiles").texts();
            if (profiles.isEmpty() || active.contains("*") || !Collections.disjoint(profiles, active)) {
                kept.put(name, service.without("profiles"));
            } else if (!input.compose()) {
                findings.warn(service.get("profiles"),
                        "service " + name + " is skipped: COMPOSE_PROFILES names none of its profiles");
            }
        });
        return services.with(kept);
    }
}
