package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.FileSource;
import io.osmia.text.EnvFile;
import io.osmia.text.TextFile;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the key {@code env_file} as Compose does: after merging, with the syntax of {@code .env}. */
record EnvFiles(FileSource source, StackBudget budget, Map<String, String> project, Findings findings) {

    /** The service with the variables of its files in the gaps of its environment. */
    Value resolve(Value service) {
        Map<String, String> known = service.get("environment").filter(Value::isSet).textMap();
        known.putAll(project);
        Variables variables = new Variables(known, findings, budget, true);
        return Merge.withEnvFiles(service.change("env_file", files -> files.changeEach(file -> {
            Map<String, Value> entries = new LinkedHashMap<>();
            read(file, known, variables).forEach(
                    (name, value) -> entries.put(name, file.child(name, value).withUnset(variables.unsetIn(name))));
            source.addedVariables(Path.of(file.get("path").text()))
                    .forEach((name, value) -> entries.put(name, file.child(name, value)));
            return file.put(budget.countFinished(file.child(LongForms.FILE_VARIABLES, entries)));
        })));
    }

    private Map<String, String> read(Value file, Map<String, String> known, Variables variables) {
        Path path = Path.of(file.get("path").text());
        if (!source.exists(path)) {
            if ((file.has("required") && !file.get("required").isTrue()) || !source.addedVariables(path).isEmpty()) {
                return Map.of();
            }
            throw file.problem("the env_file " + path + " is missing; " + (path.isAbsolute() ? "create" : "upload")
                    + " it, or write {path: " + path.getFileName() + ", required: false}");
        }
        List<TextFile.Line> lines =
                InputFiles.lines(path.toString(), InputFiles.bytes(source, path, file.position() + ": "));
        if (!file.has("format")) {
            return DotEnv.read(path.toString(), lines, known, variables, true);
        }
        if (!file.get("format").text().equals("raw")) {
            throw file.problem("the only 'format' is raw; leave it out for the usual syntax");
        }
        Map<String, String> raw = new LinkedHashMap<>();
        file.get("path").parse(name -> EnvFile.variables(name, lines, known, _ -> {})).stream()
                .map(pair -> pair.split("=", 2)).forEach(pair -> raw.put(pair[0], pair[1]));
        raw.forEach((name, value) -> variables.define(name, known.getOrDefault(name, value)));
        return raw;
    }
}
