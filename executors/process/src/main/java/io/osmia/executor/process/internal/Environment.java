package io.osmia.executor.process.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Passes environment variables to a program without showing them on a command line, which every user of the machine can
 * read. The variables are in the environment of the processes that start the program, under neutral names: some of
 * these processes run as root and must not obey a service's {@code LD_PRELOAD}. The last shell in the chain already
 * runs as the program's user, and gives the variables their real names.
 */
final class Environment {

    private static final String CARRIER = "OSMIA_ENV_";

    /** Reserve in bytes for the neutral name, since name and value together have to fit into one entry. */
    private static final int SPARE = 32;

    private static final Pattern NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

    /**
     * Variables that the shell or the dynamic linker would interpret or modify. These, and names that a shell does not
     * support, are set by {@code env}. They are therefore visible on its command line for a moment, until it executes
     * the program.
     */
    private static final Pattern ACTED_UPON = Pattern.compile("_|PATH|PWD|OLDPWD|CDPATH|SHLVL|IFS|ENV|PS\\d|OPT[A-Z]+|"
            + "P?PID|E?UID|E?GID|GROUPS|DIRSTACK|SHELLOPTS|S?RANDOM|SECONDS|LINENO|LINES|COLUMNS|TMOUT|USERNAME|ERRNO|"
            + "POSIXLY_CORRECT|GLIBC_TUNABLES|LANG|LANGUAGE|PIPESTATUS|"
            + "(BASH|COMP_|EPOCH|FUNC|HIST|KSH|LC_|LD_|MAIL|MALLOC_|ZSH|OSMIA_ENV).*");

    /**
     * The first arguments are the number of variables to set with {@code env}, and the total number. Values are never
     * interpreted by the shell, and the script leaves no variables of its own behind.
     */
    private static final String NAMING = """
            OSMIA_ENV_LEFT=$1
            OSMIA_ENV=$2
            shift 2
            while [ "$OSMIA_ENV_LEFT" -gt 0 ]; do
                OSMIA_ENV_LEFT=$((OSMIA_ENV_LEFT - 1))
                OSMIA_ENV=$((OSMIA_ENV - 1))
                eval "set -- \\"\\$OSMIA_ENV_$OSMIA_ENV\\$OSMIA_ENV_${OSMIA_ENV}_\\" \\"\\$@\\""
                unset "OSMIA_ENV_$OSMIA_ENV" "OSMIA_ENV_${OSMIA_ENV}_"
            done
            while [ "$OSMIA_ENV" -gt 0 ]; do
                OSMIA_ENV=$((OSMIA_ENV - 1))
                eval "export \\"\\$OSMIA_ENV_$OSMIA_ENV\\$OSMIA_ENV_${OSMIA_ENV}_\\""
                unset "OSMIA_ENV_$OSMIA_ENV" "OSMIA_ENV_${OSMIA_ENV}_"
            done
            unset OSMIA_ENV OSMIA_ENV_LEFT
            exec env -u _ -u PWD -u OLDPWD -u SHLVL -u PATH -- "$@\"""";

    private final Map<String, String> carriers = new LinkedHashMap<>();
    private final int left;
    private final int all;

    Environment(Map<String, String> variables) {
        List<String> entries = new ArrayList<>();
        int exported = 0;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            String name = variable.getKey();
            boolean plain = NAME.matcher(name).matches() && !ACTED_UPON.matcher(name).matches();
            entries.add(plain ? exported++ : entries.size(), name + "=" + variable.getValue());
        }
        this.all = entries.size();
        this.left = all - exported;
        for (int i = 0; i < all; i++) {
            carry(CARRIER + i, entries.get(i));
        }
    }

    /** Splits an entry in two when the neutral name makes it too long. */
    private void carry(String carrier, String entry) {
        int end = ProcessSpec.fits(entry, SPARE) ? entry.length() : entry.offsetByCodePoints(0, SPARE);
        carriers.put(carrier, entry.substring(0, end));
        if (end < entry.length()) {
            carriers.put(carrier + "_", entry.substring(end));
        }
    }

    /**
     * The variables that a process carries. A supervisor keeps them as long as its task runs, while the task's own process may overwrite
     * them with its title, as nginx and Redis do.
     */
    static List<String> carriedBy(long pid) throws IOException {
        Map<String, String> own = new HashMap<>();
        String text = new String(Files.readAllBytes(Path.of("/proc/" + pid + "/environ")), StandardCharsets.UTF_8);
        Stream.of(text.split("\0")).map(entry -> entry.split("=", 2)).filter(pair -> pair.length == 2)
                .forEach(pair -> own.put(pair[0], pair[1]));
        return IntStream.iterate(0, i -> own.containsKey(CARRIER + i), i -> i + 1)
                .mapToObj(i -> own.get(CARRIER + i) + own.getOrDefault(CARRIER + i + "_", "")).toList();
    }

    /** The variables under their neutral names, for the environment of the first process. */
    Map<String, String> carriers() {
        return carriers;
    }

    /** The command to put before the program; it gives the program exactly these variables. */
    List<String> words() {
        return List.of("sh", "-c", NAMING, "env", Integer.toString(left), Integer.toString(all));
    }
}
