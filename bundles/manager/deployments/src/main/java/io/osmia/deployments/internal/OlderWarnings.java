package io.osmia.deployments.internal;

import io.osmia.wire.osmia.Deployment;
import java.util.List;
import java.util.regex.Pattern;

/** Removes the parts of values that release 1.2.0 quotes in warnings. Its records may still be stored, and its commands still submit. */
final class OlderWarnings {

    private static final Pattern QUOTE = Pattern.compile(
            "(?s)(variables that are not set and count as empty|is a number)(: |, and becomes ).*");

    private OlderWarnings() {}

    static List<String> withoutValues(List<String> warnings) {
        return warnings.stream().map(warning -> QUOTE.matcher(warning).replaceFirst("$1$2***")).toList();
    }

    static Deployment withoutValues(Deployment deployment) {
        return deployment.toBuilder().clearWarnings().addAllWarnings(withoutValues(deployment.getWarningsList()))
                .build();
    }
}
