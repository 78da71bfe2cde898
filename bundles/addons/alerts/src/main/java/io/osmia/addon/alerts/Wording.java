package io.osmia.addon.alerts;

import io.osmia.api.notification.Notification;
import io.osmia.api.notification.Problem;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The texts of a notification for people. */
record Wording(Notification notification) {

    private static final int LONGEST_TITLE = 120;

    /** Chat services refuse longer messages; Discord's limit is 2,000 characters. */
    private static final int LONGEST_CHAT = 1_800;

    /** A node or the managers come first, because they are the likely cause of the rest. */
    private static final Comparator<Problem> CAUSES_FIRST =
            Comparator.comparing(Problem::severity, Comparator.reverseOrder())
                    .thenComparing(problem -> !Set.of("cluster", "node").contains(problem.kind()));

    /** {@code critical}, {@code warning}, {@code resolved}, {@code events} or {@code alive}. */
    String status() {
        if (!notification.begun().isEmpty()) {
            return severity(Collections.min(notification.begun(), CAUSES_FIRST));
        }
        if (!notification.ended().isEmpty()) {
            return "resolved";
        }
        return notification.isPing() ? "alive" : "events";
    }

    static String severity(Problem problem) {
        return problem.severity().name().toLowerCase(Locale.ROOT);
    }

    /** One line without characters that have a meaning in a header or in markup. */
    String title() {
        List<Problem> news = notification.begun().isEmpty() ? notification.ended() : notification.begun();
        String subject =
                news.stream().min(CAUSES_FIRST).map(first -> ": " + first.code() + " " + first.name()).orElse("");
        return cut("Osmia " + status() + subject, LONGEST_TITLE).replaceAll("[^\\w .:-]", "?")
                + (news.size() > 1 ? " and " + (news.size() - 1) + " more" : "");
    }

    String text() {
        List<String> lines = new ArrayList<>();
        for (Problem problem : notification.begun().stream().sorted(CAUSES_FIRST).toList()) {
            lines.add(problem.severity() + " " + subject(problem) + ": " + problem.cause());
            lines.add(("  Since " + problem.since().truncatedTo(ChronoUnit.SECONDS) + ". " + problem.nextStep() + " "
                    + problem.command()).stripTrailing());
        }
        notification.ended().forEach(problem -> lines.add("RESOLVED " + subject(problem)));
        notification.events().forEach(event -> lines
                .add(String.join(" ", event.action(), event.kind(), event.name(), event.detail()).strip()));
        lines.add("Cluster " + notification.cluster()
                + (notification.lasting().isEmpty() ? ""
                        : "; earlier problems that are still open: " + notification.lasting().size()));
        return lines.stream().map(line -> line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", " "))
                .collect(Collectors.joining("\n"));
    }

    private static String subject(Problem problem) {
        return problem.code() + " of " + problem.kind() + " " + problem.name();
    }

    String shortText() {
        return cut(text(), LONGEST_CHAT);
    }

    /** Title and text as a block of code, in which nothing is a link, a mention or markup. */
    String markdown() {
        return "```\n" + title() + "\n" + shortText().replace('`', '\'') + "\n```";
    }

    private static String cut(String text, int longest) {
        return text.codePointCount(0, text.length()) <= longest ? text
                : text.substring(0, text.offsetByCodePoints(0, longest)) + "...";
    }
}
