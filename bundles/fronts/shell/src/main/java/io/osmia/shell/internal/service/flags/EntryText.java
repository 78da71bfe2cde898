package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Numbers;
import io.osmia.client.text.Pairs;
import io.osmia.client.text.Pairs.Pair;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.text.EnvFile;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import io.osmia.wire.swarmkit.ContainerSpec.Ulimit;
import io.osmia.wire.swarmkit.GenericResource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Parses list entries, for the flags that replace a list and for the flags that change single entries. */
public final class EntryText {

    private static final String ULIMIT = "--ulimit";

    private EntryText() {}

    /** {@code KEY=VALUE}; {@code KEY} alone takes its value from the user's environment. */
    public static List<String> environment(List<String> words, Map<String, String> own) {
        List<String> entries = new ArrayList<>();
        for (String word : words) {
            String value = own.get(word);
            if (value == null) {
                Pairs.parse(word, "environment variable",
                        "KEY=VALUE; without a value the variable must be set in your environment");
                entries.add(word);
            } else {
                entries.add(word + "=" + value);
            }
        }
        return entries;
    }

    /** {@code nofile=1024:2048} or {@code nofile=1024}; {@code -1} is no limit. */
    static Ulimit ulimit(String text) {
        Pair pair = Pairs.parse(text, "ulimit", "nofile=1024:2048");
        String limits = pair.value();
        int colon = limits.indexOf(':');
        long soft = limit(colon < 0 ? limits : limits.substring(0, colon));
        long hard = colon < 0 ? soft : limit(limits.substring(colon + 1));
        if (hard != -1 && (soft > hard || soft == -1)) {
            throw new IllegalArgumentException(
                    "malformed ulimit '" + text + "': the soft limit must not exceed the hard limit");
        }
        return Ulimit.newBuilder().setName(pair.key()).setSoft(soft).setHard(hard).build();
    }

    private static long limit(String text) {
        return Numbers.between(-1, Long.MAX_VALUE, ULIMIT, text);
    }

    /** {@code gpu=3,fpga=1}. */
    static List<GenericResource> genericResources(List<String> words) {
        List<GenericResource> resources = new ArrayList<>();
        for (String part : words.stream().flatMap(word -> Stream.of(word.split(",", -1))).toList()) {
            Pair pair = Pairs.parse(part.strip(), "generic resource", "gpu=3");
            GenericResource.Builder resource = GenericResource.newBuilder();
            resource.getDiscreteResourceSpecBuilder()
                    .setKind(pair.key())
                    .setValue(Numbers.between(0, Long.MAX_VALUE, "--generic-resources", pair.value()));
            resources.add(resource.build());
        }
        return resources;
    }

    static List<String> envFiles(List<String> files, NodeConnection session) {
        return files.stream().flatMap(file -> envFile(Path.of(file), session).stream()).toList();
    }

    private static List<String> envFile(Path file, NodeConnection session) {
        try {
            return EnvFile.variables(file.toString(), TextFile.lines(file), session.surroundings().environment(),
                    text -> Warning.print(session, text));
        } catch (IOException e) {
            throw Failure.usage(FileErrors.text(file, e));
        }
    }

    static String kind(GenericResource resource) {
        return resource.hasNamedResourceSpec()
                ? resource.getNamedResourceSpec().getKind()
                : resource.getDiscreteResourceSpec().getKind();
    }

    static SpecList.Parser<Map.Entry<String, String>> pairs(String noun) {
        return (words, _) -> List.copyOf(Pairs.parse(words, noun).entrySet());
    }

    /** Docker's {@code --sysctl-rm} takes {@code KEY=VALUE} too, and only looks at the key. */
    static boolean removePair(List<Map.Entry<String, String>> pairs, String word, NodeConnection unused) {
        return pairs.removeIf(pair -> pair.getKey().equals(word.split("=", 2)[0]));
    }

    /** An empty word stands for no entry, so that a flag can clear a list. */
    static List<String> nonEmpty(List<String> words) {
        return words.stream().filter(word -> !word.isEmpty()).toList();
    }
}
