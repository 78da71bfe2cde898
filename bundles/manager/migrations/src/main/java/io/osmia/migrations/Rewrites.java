package io.osmia.migrations;

import com.google.protobuf.Message;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The edits of a migration that converts each object of a table by itself. */
final class Rewrites {

    private Rewrites() {}

    /** One edit for each object that the conversion changes. Nothing else writes during a migration, so the view stays current. */
    static <T extends Message> Stream<Edit> of(View view, Table<T> table, UnaryOperator<T> conversion) {
        return view.find(table, By.ALL).stream().flatMap(stored -> {
            T converted = conversion.apply(stored);
            return converted.equals(stored) ? Stream.empty()
                    : Stream.of(Edit.of(table.kind(), table.id(stored), tx -> tx.update(table, converted)));
        });
    }
}
