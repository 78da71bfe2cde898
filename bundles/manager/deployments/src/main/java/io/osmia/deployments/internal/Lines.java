package io.osmia.deployments.internal;

import io.osmia.model.GoDuration;
import io.osmia.wire.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Limits the texts that a deployment keeps. */
final class Lines {

    private static final int LONGEST = 1000;
    private static final int MOST_CHARACTERS = 16_000;
    private static final int MOST_LINES = 200;

    private Lines() {}

    static String cut(String line) {
        return line.length() > LONGEST ? line.substring(0, LONGEST) + "..." : line;
    }

    static List<String> cut(List<String> lines) {
        List<String> kept = new ArrayList<>();
        int size = 0;
        for (String line : lines) {
            if (size > MOST_CHARACTERS || kept.size() == MOST_LINES) {
                kept.add("and " + (lines.size() - kept.size()) + " more");
                break;
            }
            kept.add(cut(line));
            size += kept.getLast().length();
        }
        return kept;
    }

    static String of(Duration time) {
        return GoDuration.format(Times.of(time));
    }
}
