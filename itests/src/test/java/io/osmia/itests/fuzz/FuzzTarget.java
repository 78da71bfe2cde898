package io.osmia.itests.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.ConstraintExpression;
import io.osmia.api.scheduling.NodePredicate;
import io.osmia.client.connect.Connector;
import io.osmia.client.connect.NotReachableException;
import io.osmia.constraint.engine.EngineLabelConstraints;
import io.osmia.constraint.expression.ClassicConstraints;
import io.osmia.constraint.expression.WhereConstraints;
import io.osmia.constraint.node.NodeConstraints;
import io.osmia.shell.Shell;
import io.osmia.shell.process.Surroundings;
import io.osmia.stack.Stack;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.templates.ContainerTemplates;
import io.osmia.templates.TaskData;
import io.osmia.templates.TemplateException;
import io.osmia.wire.swarmkit.ContainerSpec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A parser that has to accept or refuse any input. {@link #read} throws when the parser fails in another way. */
public enum FuzzTarget {

    TEMPLATES {
        @Override
        void read(byte[] input) {
            TaskData data = new TaskData(
                    new TaskData.Service("s1", "web", Map.of("a", "b")),
                    new TaskData.Node("n1", "host", "x86_64", "linux"),
                    new TaskData.Task("t1", "web.1.t1", "1"));
            ContainerSpec spec = ContainerSpec.newBuilder().setHostname(text(input)).build();
            try {
                ContainerTemplates.check(spec, data);
            } catch (TemplateException refused) {
                assertThat(refused.getMessage()).isNotBlank();
            }
        }
    },

    CONSTRAINTS {
        @Override
        void read(byte[] input) {
            Map<String, String> labels = Map.of("zone", "a", "cores", "8", "version", "1.2.3");
            NodeFacts node = new NodeFacts(
                    "id", "db-1", "10.1.2.3", false, "linux", "x86_64", labels, labels, Set.of(), ResourceAmounts.NONE);
            for (ConstraintEvaluator evaluator : List.of(
                    new NodeConstraints(), new EngineLabelConstraints(), new ClassicConstraints(),
                    new WhereConstraints())) {
                compiled(evaluator, text(input)).ifPresent(predicate -> {
                    predicate.test(node);
                    predicate.explain(node);
                });
            }
        }
    },

    SETTINGS {
        @Override
        void read(byte[] input) throws Exception {
            Files.write(FOLDER.resolve("fuzz.cfg"), input);
            // Uses reflection, because ConfFiles is private to its bundle.
            Method read = Class.forName("io.osmia.node.internal.ConfFiles")
                    .getDeclaredMethod("read", Path[].class);
            read.setAccessible(true);
            try {
                read.invoke(null, (Object) new Path[] {FOLDER});
            } catch (InvocationTargetException e) {
                if (!e.getCause().getClass().getSimpleName().equals("StateException")) {
                    throw e;
                }
            }
        }
    },

    ENV_FILES {
        @Override
        void read(byte[] input) throws IOException {
            create("--env-file=" + Files.write(FOLDER.resolve("fuzz.env"), input));
        }
    },

    /** The input is a Compose file, and also its {@code .env} if it begins with {@code #}. */
    STACK_FILES {
        @Override
        void read(byte[] input) throws IOException {
            // These keys would make the reader open any file of the machine.
            if (text(input).replace("\0", "").matches("(?s).*(file|\\\\[xuU\\r\\n]).*")) {
                return;
            }
            List<Path> envFiles =
                    text(input).startsWith("#") ? List.of(Files.write(FOLDER.resolve("fuzz.env"), input)) : List.of();
            Stack stack;
            try {
                stack = stack(input, envFiles);
            } catch (StackException refused) {
                assertThat(refused.problems()).isNotEmpty()
                        .allMatch(problem -> problem.matches("(?s).*(standard input|fuzz.env).*"));
                return;
            }
            assertThat(stack(stack.toYaml().getBytes(StandardCharsets.UTF_8), List.of()).services())
                    .isEqualTo(stack.services());
        }

        private Stack stack(byte[] file, List<Path> envFiles) {
            return Stack.read("s",
                    new StackInput(List.of(Path.of("-")), envFiles, Map.of("SET", "x"), new ByteArrayInputStream(file)),
                    _ -> {});
        }
    },

    /** The input is {@code FLAG=VALUE}. */
    FLAGS {
        @Override
        void read(byte[] input) {
            String word = text(input);
            if (FUZZED_FLAGS.stream().anyMatch(flag -> word.startsWith(flag + "="))) {
                create("--" + word);
            }
        }
    };

    /** One flag for each syntax of values, except flags that make the command read a file or ask a registry. */
    private static final List<String> FUZZED_FLAGS = List.of(
            "publish", "mount", "volume", "bind", "tmpfs", "secret", "config", "network", "ulimit", "env", "label",
            "memory-limit", "cpu-limit", "generic-resources", "restart-delay", "update-max-failure-ratio", "replicas",
            "placement-pref", "constraint", "stop-signal", "health-cmd", "add-capability");

    private static final Path FOLDER = scratch();

    abstract void read(byte[] input) throws Exception;

    /** Jazzer's entry point; {@code itests/fuzz} sets the property. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        valueOf(System.getProperty("osmia.fuzz").toUpperCase(Locale.ROOT)).read(input);
    }

    private static Path scratch() {
        try {
            return Files.createDirectories(Path.of("target", "fuzz", "scratch"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(byte[] input) {
        return new String(input, StandardCharsets.UTF_8);
    }

    private static Optional<NodePredicate> compiled(ConstraintEvaluator evaluator, String text) {
        try {
            ConstraintExpression expression = ConstraintExpression.parse(text);
            String key = expression.key().toLowerCase(Locale.ROOT);
            return evaluator.keys().stream()
                    .anyMatch(own -> own.matches(".*[.:]") ? key.startsWith(own) : key.equals(own))
                            ? Optional
                                    .of(evaluator.compile(expression.key(), expression.operator(), expression.value()))
                            : Optional.empty();
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    /** Runs {@code service create} up to the point where it needs a node. */
    private static void create(String flag) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        Connector nowhere = place -> {
            throw new NotReachableException("no node");
        };
        new Shell(new Surroundings(
                InputStream.nullInputStream(), out, out, Map.of(), "", InstantSource.system(), pause -> {}, nowhere))
                .run("--socket", FOLDER.resolve("none").toString(), "service", "create", "--name=x",
                        "--image=osmia/host", flag);
        assertThat(said.toString(StandardCharsets.UTF_8)).doesNotStartWith("osmia: internal error");
    }
}
