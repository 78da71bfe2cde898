package io.osmia.migrations;

import io.osmia.store.RecordKind;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.osmia.StoredDeployment;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Removes the parts of values, such as passwords, that release 1.2.0 has quoted in the warnings of deployments. */
final class QuotedWarnings {

    static final RecordKind<StoredDeployment> DEPLOYMENTS =
            new RecordKind<>("osmia.deployments", "deployments of stacks", StoredDeployment.getDefaultInstance(), true);

    private static final Pattern QUOTE =
            Pattern.compile("(?s)(variables that are not set and count as empty|is a number)(: |, and becomes ).*");

    private QuotedWarnings() {}

    static List<Edit> edits(View view) {
        List<Edit> edits = new ArrayList<>();
        DEPLOYMENTS.withPrefix(view, "").forEach((key, stored) -> {
            List<String> quoted = stored.getDeployment().getWarningsList();
            List<String> hidden =
                    quoted.stream().map(warning -> QUOTE.matcher(warning).replaceFirst("$1$2***")).toList();
            if (!hidden.equals(quoted)) {
                StoredDeployment.Builder changed = stored.toBuilder();
                changed.getDeploymentBuilder().clearWarnings().addAllWarnings(hidden);
                edits.add(Edit.of("warnings of deployment", key, tx -> DEPLOYMENTS.put(tx, key, changed.build())));
            }
        });
        return edits;
    }
}
