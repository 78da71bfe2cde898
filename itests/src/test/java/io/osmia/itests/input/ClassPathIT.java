package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.JavaCommand;
import io.osmia.itests.harness.OnDisk;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code bin/osmia} starts Java with different class paths. A missing class would only be noticed when the code that
 * needs it runs, so this test checks all reachable code.
 */
class ClassPathIT {

    @TempDir(factory = OnDisk.class)
    Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"node --state-dir x", "node leave", "cluster recover", "cluster restore", "service ls",
        "quickstart", "shell"})
    void everyClassThatMayBeNeededIsThere(String words) throws Exception {
        JavaCommand command = JavaCommand.of(scratch, words.split(" "));

        assertThat(command.classPath()).allSatisfy(jar -> assertThat(jar).isRegularFile());
        assertThat(missing(command)).isEmpty();
    }

    @Test
    void aMissingJarIsNoticed() throws Exception {
        JavaCommand command = JavaCommand.of(scratch, "node", "--state-dir", "x");
        JavaCommand less = new JavaCommand(
                command.classPath().stream().filter(jar -> !jar.endsWith("osmia-raft.jar")).toList(),
                command.mainClass());

        assertThat(missing(less)).contains("io.osmia.embed.EmbeddedNode needs io.osmia.raft.node.StateDirectory");
    }

    /**
     * The classes that Osmia's code refers to, starting at the main class, and that are not on the class path.
     * Libraries are not checked, because they may have unused parts.
     */
    private static Set<String> missing(JavaCommand command) throws IOException {
        Set<String> missing = new TreeSet<>();
        Set<String> seen = new HashSet<>(Set.of(command.mainClass()));
        Deque<String> left = new ArrayDeque<>(seen);
        try (URLClassLoader classes = new URLClassLoader(urls(command), ClassLoader.getPlatformClassLoader())) {
            while (!left.isEmpty()) {
                String name = left.remove();
                for (String needed : named(name, classes)) {
                    if (classes.getResource(file(needed)) == null) {
                        missing.add(name + " needs " + needed);
                    } else if (needed.startsWith("io.osmia.") && seen.add(needed)) {
                        left.add(needed);
                    }
                }
            }
        }
        return missing;
    }

    private static URL[] urls(JavaCommand command) throws MalformedURLException {
        URL[] urls = new URL[command.classPath().size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = command.classPath().get(i).toUri().toURL();
        }
        return urls;
    }

    private static String file(String name) {
        return name.replace('.', '/') + ".class";
    }

    /** The classes to which a class refers: in its code, its supertypes and its constants. */
    private static Set<String> named(String name, ClassLoader classes) throws IOException {
        Set<String> named = new TreeSet<>();
        try (InputStream in = classes.getResourceAsStream(file(name))) {
            for (PoolEntry entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
                if (entry instanceof ClassEntry type) {
                    String element = type.asInternalName().replaceFirst("^\\[+L?", "").replace(";", "");
                    if (element.length() > 1) {
                        named.add(element.replace('/', '.'));
                    }
                }
            }
        }
        return named;
    }
}
