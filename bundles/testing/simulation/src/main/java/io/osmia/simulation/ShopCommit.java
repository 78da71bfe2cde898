package io.osmia.simulation;

import io.osmia.client.plugin.FileTree;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One version of the repository of the {@link ShopStack}.
 *
 * @param releases by the key of their service
 * @param isTuned whether the file has any {@code update_config}
 */
record ShopCommit(int number, SortedMap<String, Release> releases, boolean isTuned) implements FileTree {
    static final String FILE = "stack.yml";

    /** The default, and two periods in which late flaws show and leaders change. */
    private static final List<Duration> MONITOR_PERIODS =
            List.of(Duration.ofSeconds(5), Duration.ofMinutes(2), Duration.ofMinutes(5));

    static ShopCommit first(boolean isTuned) {
        return good(0, isTuned);
    }

    /** The monitor period of the web servers and the workers. */
    Duration monitor() {
        return MONITOR_PERIODS.get(isTuned ? number % MONITOR_PERIODS.size() : 0);
    }

    private static ShopCommit good(int number, boolean isTuned) {
        SortedMap<String, Release> releases = new TreeMap<>();
        List.of("migrate", "web", "worker").forEach(key -> releases.put(key, new Release(Release.Flaw.GOOD, number)));
        return new ShopCommit(number, releases, isTuned);
    }

    /** About half of the commits have a flaw in one of their programs, and a correction often misses it. */
    ShopCommit next(Chance chance) {
        ShopCommit next = good(number + 1, isTuned);
        if (chance.in(3)) {
            next.releases
                    .replaceAll((key, _) -> new Release(releases.getOrDefault(key, Release.FIRST).flaw(), next.number));
        } else if (chance.in(2)) {
            String key = chance.of(List.of("migrate", "web", "web", "worker", "worker"));
            Release.Flaw flaw =
                    key.equals("migrate") ? Release.Flaw.FAILING : chance.of(List.of(Release.Flaw.values()));
            return next(flaw == Release.Flaw.ERRING ? "web" : key, flaw);
        }
        return next;
    }

    ShopCommit next(String key, Release.Flaw flaw) {
        ShopCommit next = good(number + 1, isTuned);
        next.releases.put(key, new Release(flaw, next.number));
        return next;
    }

    @Override
    public Map<String, FileTree.Kind> files() {
        return Map.of(FILE, FileTree.Kind.FILE);
    }

    @Override
    public byte[] read(String path) {
        String text = ShopStack.FILE.replace("${monitor}", monitor().toSeconds() + "s").replace("${tuned}",
                isTuned ? "update_config:" : "#");
        for (Map.Entry<String, Release> program : releases.entrySet()) {
            String memory = program.getValue().flaw() == Release.Flaw.OVERSIZED ? "64g" : "1g";
            text = text.replace("${" + program.getKey() + "}", program.getValue().toString())
                    .replace("${" + program.getKey() + "_memory}", memory);
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
