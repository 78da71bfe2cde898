package io.osmia.settings;

import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import io.osmia.wire.swarmkit.SecretSpec;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The content of the secret that names a repository of restic: lines of {@code KEY=VALUE}. */
public final class ResticVariables {

    /** Other variables, such as RESTIC_PASSWORD_COMMAND or PATH, would choose programs that run on the machines. */
    private static final Pattern ALLOWED =
            Pattern.compile("(RESTIC_(?:REPOSITORY|PASSWORD|CACERT|CACHE_DIR|COMPRESSION|REST_\\w+)"
                    + "|(?:AWS|AZURE|B2|GOOGLE|OS|ST)_\\w+|(?:HTTPS?|NO)_PROXY)=(\\P{Cntrl}*)");

    private ResticVariables() {}

    /** @throws IllegalArgumentException with a text that has nothing of the content */
    public static Map<String, String> of(SecretSpec secret) {
        return of("secret " + secret.getAnnotations().getName(), secret.getData().toByteArray());
    }

    /** @param name of the secret or file, for errors */
    public static Map<String, String> of(String name, byte[] content) {
        Map<String, String> variables = new TreeMap<>();
        try {
            for (TextFile.Line line : TextFile.lines(content)) {
                Matcher variable = ALLOWED.matcher(line.text().strip());
                if (variable.matches()) {
                    // Only enclosing quotes are special: a $ or a # is part of the value.
                    variables.put(variable.group(1), variable.group(2).replaceFirst("^([\"'])(.*)\\1$", "$2"));
                } else if (!line.text().matches("\\s*(#.*)?")) {
                    throw new IllegalArgumentException(name + ", line " + line.number()
                            + ": write KEY=VALUE, with restic's environment variables for the repository, its password and its storage");
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(FileErrors.text(name, e), e);
        }
        if (!variables.keySet().containsAll(Set.of("RESTIC_REPOSITORY", "RESTIC_PASSWORD"))) {
            throw new IllegalArgumentException(name + " needs the lines RESTIC_REPOSITORY=... and RESTIC_PASSWORD=...");
        }
        if (!variables.getOrDefault("RESTIC_REPOSITORY", "").matches("/.*|(?!local:)\\w+:.+")) {
            throw new IllegalArgumentException(
                    name + ": RESTIC_REPOSITORY has to be an absolute path, or an address such as s3:...");
        }
        return variables;
    }
}
