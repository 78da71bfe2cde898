package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** NOTICE and the licence texts, compared with what the jars of the distribution contain. */
class NoticeIT {

    private static final Pattern LIBRARY = Pattern.compile("(?m)^  paths: +(.+)\n  text: +(.+)$");
    private static final Pattern CODE = Pattern.compile(".*\\.(class|jar|so|dll|jnilib|dylib)|web/lib/.+/.+");

    /** What stands before the own path of a library that another one contains. */
    private static final Pattern RELOCATION = Pattern
            .compile("^(META-INF/(versions/\\d+/|native/(lib)?))?(.*/shaded/|org.apache.ratis.thirdparty.(?=.*[/_]))?");

    private static final Set<String> FOREIGN = new TreeSet<>();

    private record Library(List<String> paths, Path text) {

        boolean has(String entry) {
            return paths.stream().anyMatch(entry::startsWith);
        }
    }

    @BeforeAll
    static void readTheJars() throws IOException {
        try (Stream<Path> files = Files.walk(Distribution.HOME)) {
            for (Path file : files.filter(file -> file.toString().endsWith(".jar") && !Files.isSymbolicLink(file))
                    .toList()) {
                try (ZipFile jar = new ZipFile(file.toFile())) {
                    jar.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> !name.startsWith("io/osmia/") && !name.endsWith("module-info.class"))
                            .filter(CODE.asMatchPredicate())
                            .forEach(name -> FOREIGN.add(RELOCATION.matcher(name).replaceFirst("")));
                }
            }
        }
    }

    private static List<Library> libraries() throws IOException {
        return LIBRARY.matcher(Files.readString(Distribution.HOME.resolve("NOTICE"))).results()
                .map(row -> new Library(List.of(row.group(1).split(" ")), Distribution.HOME.resolve(row.group(2))))
                .toList();
    }

    @Test
    void allForeignCodeBelongsToAListedLibrary() throws IOException {
        List<Library> libraries = libraries();
        assertThat(
                FOREIGN.stream().filter(entry -> libraries.stream().noneMatch(library -> library.has(entry))).limit(20))
                .as("code without a row in distribution/src/main/licenses/libraries")
                .isEmpty();
    }

    @Test
    void eachListedLibraryIsShippedWithItsText() throws IOException {
        assertThat(libraries()).isNotEmpty().allSatisfy(library -> {
            assertThat(FOREIGN.stream().anyMatch(library::has)).as("a jar contains it").isTrue();
            assertThat(library.text()).content().containsIgnoringCase("warrant");
        });
    }
}
