package io.osmia.migrations;

import com.google.protobuf.Any;
import com.google.protobuf.StringValue;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Resource;
import java.util.List;
import java.util.function.Function;

/** The records of the add-on git in a test's store. */
record GitStacks(Store store) {

    GitStacks {
        store.update(0, tx -> tx.create(Table.EXTENSIONS, Extension.newBuilder().setId("kind")
                .setAnnotations(Annotations.newBuilder().setName(GitRecord.KIND)).build()));
    }

    void add(String id, String json) {
        add(id, Any.pack(StringValue.of(json)));
    }

    private void add(String id, Any payload) {
        store.update(0, tx -> tx.create(Table.RESOURCES, Resource.newBuilder().setId(id).setKind(GitRecord.KIND)
                .setAnnotations(Annotations.newBuilder().setName(id)).setPayload(payload).build()));
    }

    void addDamaged() {
        add("untyped", Any.getDefaultInstance());
        List<String> damaged = List.of("", "{\"source\":", "[]", "[".repeat(100_000), "{}",
                "{\"source\":[],\"deployment\":1,\"notes\":{\"warnings\":[null,{}]},\"request\":null}",
                "{\"source\":{\"variables\":{},\"remote\":{\"secret\":null}}}",
                "{\"deployment\":{\"state\":\"WRITING\",\"began\":\"soon\",\"reason\":7}}");
        damaged.forEach(json -> add("damaged" + damaged.indexOf(json), json));
    }

    GitRecord get(String id) {
        return GitRecord.all(store.view()).stream().filter(stack -> stack.id().equals(id)).findFirst().orElseThrow();
    }

    void migrate(Function<View, List<Edit>> migration) {
        migration.apply(store.view()).forEach(this::apply);
    }

    void apply(Edit edit) {
        store.update(0, tx -> {
            edit.apply(tx);
            return edit;
        });
    }
}
