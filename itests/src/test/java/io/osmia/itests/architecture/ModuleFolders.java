package io.osmia.itests.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the group of each module by its folder in the checkout. */
final class ModuleFolders {

    private static final Path ROOT = Path.of("..");
    private static final Pattern MODULE = Pattern.compile("<module>((?!itests)(?:bundles/)?(\\w+).*)</module>");

    private ModuleFolders() {}

    /** The groups, by the module names of {@link OsmiaClasses#moduleOf}. */
    static Map<String, String> groups() {
        Map<String, String> groups = new TreeMap<>();
        try {
            for (Matcher module = MODULE.matcher(Files.readString(ROOT.resolve("pom.xml"))); module.find();) {
                Path sources = ROOT.resolve(module.group(1)).resolve("src/main/java");
                if (Files.exists(sources.resolve("io/osmia"))) {
                    groups.put(OsmiaClasses.moduleOfPackage(anyPackage(sources)), module.group(2));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return groups;
    }

    /** The Java files of all modules, without their tests. */
    static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String folder : List.of("bundles", "executors", "strategies", "distribution/src")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                files.filter(ModuleFolders::isSource).forEach(sources::add);
            }
        }
        return sources;
    }

    private static boolean isSource(Path file) {
        String path = file.toString();
        return path.endsWith(".java") && path.contains("/src/main/java/") && !path.contains("/target/");
    }

    private static String anyPackage(Path sources) throws IOException {
        try (Stream<Path> files = Files.walk(sources.resolve("io/osmia"))) {
            Path file = files.filter(Files::isRegularFile).findAny().orElseThrow();
            return sources.relativize(file.getParent()).toString().replace('/', '.');
        }
    }
}
