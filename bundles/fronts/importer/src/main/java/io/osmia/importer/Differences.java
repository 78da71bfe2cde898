package io.osmia.importer;

import com.google.protobuf.Message;
import io.osmia.model.FieldDifference;
import java.util.List;

/** Names the fields in which two specs differ. Values are never shown, because they may be secret. */
final class Differences {

    static final String LABELS = "annotations.labels";

    private Differences() {}

    /** Paths such as {@code task.container.image}. An empty message equals an absent one, except in a oneof. */
    static List<String> between(Message one, Message other) {
        return FieldDifference.between(one, other, Differences::isOtherCase)
                .filter(difference -> difference.inValue() || isOtherCase(difference))
                .map(FieldDifference::path)
                .toList();
    }

    private static boolean isOtherCase(FieldDifference difference) {
        return difference.field().getRealContainingOneof() != null && difference.inPresence();
    }
}
