package io.osmia.itests.secrets;

import static io.osmia.itests.secrets.SecretNodes.eventually;
import static io.osmia.itests.secrets.SecretNodes.provide;
import static io.osmia.itests.secrets.SecretNodes.run;
import static io.osmia.itests.secrets.SecretNodes.runningIds;
import static io.osmia.itests.secrets.SecretNodes.write;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.SharedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripted providers, and secrets in the variables of plain processes. */
@ExtendWith(SharedCluster.class)
class SecretProvidersIT {

    @TempDir
    private static Path dir;

    private static Cluster cluster;
    private static Node node;

    @BeforeAll
    static void start() throws IOException {
        cluster = Cluster.in(dir);
        SecretNodes.configure(dir.resolve("m"), "plain", dir.resolve("none"), dir.resolve("none"));
        node = cluster.found("m");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Returns a file with a line for each started task. */
    private static Path serve(String secret, String flags) {
        Path seen = dir.resolve(secret + ".seen");
        run(node, "service create --name " + secret + " --env-secret PW=" + secret + flags + " osmia/host sh -c",
                "echo \"<$PW>\" >> " + seen + "; exec sleep 100000");
        return seen;
    }

    @Test
    void anAnnouncedValueRestartsAServiceThatAsksForIt() throws IOException {
        Path file = Files.writeString(dir.resolve("db"), "hunter1\r\n");
        provide(node, file);
        Path seen = serve("db", " --on-secret-renewal restart --update-monitor 1ms --wait");
        write(file, "hunter2");

        eventually(() -> assertThat(seen).hasContent("<hunter1>\n<hunter2>"));
        assertThat(run(node, "service history db")).contains("secret db").doesNotContain("hunter");
        assertThat(run(node, "service inspect db") + node.tasks() + node.logText()).doesNotContain("hunter");
        assertThat(node.cli("service", "update", "db", "--secret-rm", "db").err())
                .contains("add it to its secrets: db");
    }

    @Test
    void aStackFileHasAShortFormAndItsSecretNeedsNoSecondMention() throws IOException {
        Files.writeString(dir.resolve("pw.txt"), "hunter3\n");
        Path file = Files.writeString(dir.resolve("stack.yml"), """
                services:
                  app:
                    image: osmia/host
                    networks: [host]
                    command: [sh, -c, 'echo $$A $$B > %s; exec sleep 100000']
                    environment:
                      A: {secret: pw}
                      B: 'db://me:{{secret "pw"}}@db'
                networks:
                  host: {external: true}
                secrets:
                  pw: {file: pw.txt}
                """.formatted(dir.resolve("stack.seen")));
        run(node, "stack deploy --detach -c " + file + " shop");
        eventually(() -> assertThat(dir.resolve("stack.seen")).hasContent("hunter3 db://me:hunter3@db"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "secret create x -d vault | needs the option path",
        "secret create x -d vault -o path=a -o feld=b | has no option 'feld'",
        "secret create x -d valut -o path=a | has no secret provider",
        "secret create x -d valut | plugin \"valut\" not found",
        "service create --name x --env-secret PW=none osmia/host true | secret none",
        "service create --name x --on-secret-renewal reload osmia/host true | give nothing, restart or a signal"})
    void aMistakeIsRefused(String line, String message) {
        assertThat(node.cli(line.split(" ")).err()).contains(message);
    }

    @Test
    @LongTest
    void aTaskWaitsWithTheReasonAndThenGetsAValueOfItsOwn() throws IOException {
        provide(node, dir.resolve("each"));
        Path seen = serve("each", "");
        eventually(() -> assertThat(node.tasks())
                .anyMatch(task -> task.getStatus().getErr().contains("not yet, because")));
        write(dir.resolve("each"), "for-");
        eventually(() -> assertThat(seen).hasContent("<for-" + runningIds(node, "each").getFirst() + ">"));
    }

    @ParameterizedTest
    @LongTest
    @CsvSource({"throws, IllegalStateException", "null, NullPointerException", "hangs, did not return",
        "floods, announced more"})
    void aFaultyProviderIsNamedAndItsLastValueStays(String fault, String named) throws IOException {
        Path file = Files.writeString(dir.resolve(fault), "hunter2");
        provide(node, file);
        Path seen = serve(fault, " --on-secret-renewal restart --update-monitor 1ms --wait");
        List<String> tasks = runningIds(node, fault);
        write(file, fault);

        // An exception counts only against its secret.
        String report = named.endsWith("Exception") ? "problem" : "plugin";
        eventually(() -> assertThat(node.cli(report, "ls").out()).contains(named).doesNotContain("hunter"));
        run(node, "service update --replicas 2 --wait " + fault);
        eventually(() -> assertThat(seen).hasContent("<hunter2>\n<hunter2>"));
        assertThat(runningIds(node, fault)).containsAll(tasks);
        eventually(() -> assertThat(node.cli("status").out().replaceAll("\\s+", " "))
                .contains("secret " + fault, "valid until").doesNotContain("hunter"));
        assertThat(node.logText()).doesNotContain("hunter");
    }
}
