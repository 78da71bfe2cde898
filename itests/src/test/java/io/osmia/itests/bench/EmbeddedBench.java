package io.osmia.itests.bench;

import io.osmia.embed.EmbeddedNode;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.NodeState;
import io.osmia.embed.Osmia;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Starts and stops of embedded nodes, with fsync on a real disk. The argument is the number of measured rounds. */
public final class EmbeddedBench {

    private static final int WARM_UP = 5;

    private final Map<String, List<Double>> millis = new LinkedHashMap<>();

    private EmbeddedBench() {}

    public static void main(String[] arguments) throws Exception {
        int rounds = arguments.length == 0 ? 10 : Integer.parseInt(arguments[0]);
        Path base = Files.createDirectories(Path.of("target", "bench").toAbsolutePath());
        Figures.machine();
        long begin = System.nanoTime();
        try (EmbeddedNode _ = Osmia.node().stateDir(Files.createTempDirectory(base, "")).start()) {
            Figures.print("first node of the JVM until ready", Figures.millisSince(begin), "ms");
        }
        EmbeddedBench bench = new EmbeddedBench();
        for (int i = -Math.min(WARM_UP, rounds); i < rounds; i++) {
            if (i == 0) {
                bench.millis.clear();
            }
            bench.oneNode(Files.createTempDirectory(base, ""));
            bench.threeManagers(Files.createTempDirectory(base, ""));
        }
        bench.millis.forEach((what, values) -> Figures.print(what, values, "ms"));
    }

    private void oneNode(Path dir) {
        NodeBuilder builder = Osmia.node().stateDir(dir);
        for (String what : List.of("new node until ready", "node with state until ready")) {
            long begin = System.nanoTime();
            EmbeddedNode node = builder.start();
            record(what, begin);
            begin = System.nanoTime();
            node.close();
            record("close of a node", begin);
        }
    }

    private void threeManagers(Path dir) {
        long begin = System.nanoTime();
        EmbeddedNode first = Osmia.node().stateDir(dir.resolve("a")).start();
        String token = first.client().clusters().list().getFirst().getRootCa().getJoinTokens().getManager();
        List<EmbeddedNode> nodes = Stream.concat(Stream.of(first), Stream.of("b", "c")
                .map(name -> Osmia.node().stateDir(dir.resolve(name)).join(first.address(), token).launch())).toList();
        nodes.forEach(node -> node.await(state -> state.phase() == NodeState.Phase.READY, Duration.ofMinutes(1)));
        record("three new managers until all are ready", begin);
        begin = System.nanoTime();
        nodes.forEach(EmbeddedNode::stop);
        nodes.forEach(EmbeddedNode::close);
        record("close of three managers", begin);
    }

    private void record(String what, long begin) {
        millis.computeIfAbsent(what, any -> new ArrayList<>()).add(Figures.millisSince(begin));
    }
}
