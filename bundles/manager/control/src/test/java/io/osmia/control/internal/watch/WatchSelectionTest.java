package io.osmia.control.internal.watch;

import static io.osmia.control.internal.watch.WatchedStore.service;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Message;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.SelectBy;
import io.osmia.wire.swarmkit.SelectByCustom;
import io.osmia.wire.swarmkit.SelectBySlot;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import io.osmia.wire.swarmkit.WatchRequest.WatchEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Which changes a watch asks for. */
class WatchSelectionTest {

    private static final int ANY = 7;

    private final WatchedStore store = new WatchedStore();

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    private static WatchEntry entry(String kind, int action, SelectBy.Builder... filters) {
        WatchEntry.Builder entry = WatchEntry.newBuilder().setKind(kind).setActionValue(action);
        Stream.of(filters).forEach(entry::addFilters);
        return entry.build();
    }

    private static SelectBy.Builder by() {
        return SelectBy.newBuilder();
    }

    @ParameterizedTest
    @MethodSource
    @DisplayName("rules 9.2.4, 9.2.5")
    void entriesSelectChanges(List<WatchEntry> entries, List<String> ids) throws IOException {
        Iterator<WatchMessage> messages =
                store.manager()
                        .watch(WatchRequest.newBuilder().addAllEntries(entries).addEntries(entry("volume", 1)).build());
        Extension.Builder extension = Extension.newBuilder().setId("e1");
        extension.getAnnotationsBuilder().setName("recipe");
        Resource.Builder resource = Resource.newBuilder().setId("r1").setKind("recipe");
        resource.getAnnotationsBuilder().setName("cake").addIndicesBuilder().setKey("taste").setVal("sweet");
        Node.Builder node = Node.newBuilder().setId("n1").setRole(NodeRole.MANAGER);
        node.getDescriptionBuilder().setHostname("host1");
        Service.Builder service = service("s1").toBuilder();
        service.getSpecBuilder().getTaskBuilder().getContainerBuilder().addSecretsBuilder().setSecretId("x1");
        store.commit(tx -> {
            tx.create(Table.EXTENSIONS, extension.build());
            tx.create(Table.RESOURCES, resource.build());
            tx.create(Table.NODES, node.build());
            tx.create(Table.SERVICES, service.build());
            for (int slot = 1; slot <= 2; slot++) {
                tx.create(Table.TASKS, Task.newBuilder()
                        .setId("t" + slot)
                        .setServiceId("s1")
                        .setSlot(slot)
                        .setNodeId("n" + slot)
                        .setDesiredState(TaskState.RUNNING)
                        .build());
            }
            tx.update(Table.TASKS, tx.get(Table.TASKS, "t2"));
            tx.delete(Table.TASKS, "t2");
        });
        // A commit without selected changes is followed by a commit with some.
        store.commit(tx -> tx.create(Table.VOLUMES, Volume.newBuilder().setId("end").build()));
        List<String> got = new ArrayList<>();
        while (!got.contains("end")) {
            messages.next().getEventsList().forEach(event -> got.add(id(event.getObject())));
        }
        got.remove("end");
        assertThat(got).isEqualTo(ids);
    }

    private static String id(io.osmia.wire.swarmkit.Object object) {
        Message only = (Message) object.getAllFields().values().iterator().next();
        return (String) only.getField(only.getDescriptorForType().findFieldByName("id"));
    }

    static Stream<Arguments> entriesSelectChanges() {
        return Stream.of(
                selects(List.of(entry("task", ANY)), "t1", "t2", "t2", "t2"),
                selects(List.of(entry("task", 1)), "t1", "t2"),
                selects(List.of(entry("task", 1 + 4)), "t1", "t2", "t2"),
                selects(List.of(entry("task", 2 + 4)), "t2", "t2"),
                selects(List.of(entry("task", 1), entry("node", 1)), "n1", "t1", "t2"),
                selects(List.of(entry("task", 1, by().setId("t1"))), "t1"),
                selects(List.of(entry("task", 1, by().setId("t"))), new String[0]),
                selects(List.of(entry("task", 1, by().setIdPrefix("t"))), "t1", "t2"),
                selects(List.of(entry("task", 1, by().setServiceId("s1"), by().setNodeId("n2"))), "t2"),
                selects(List
                        .of(entry("task", 1, by().setSlot(SelectBySlot.newBuilder().setServiceId("s1").setSlot(2)))),
                        "t2"),
                selects(List.of(entry("task", 1, by().setDesiredState(TaskState.SHUTDOWN))), new String[0]),
                selects(List.of(entry("node", 1, by().setName("HOST1"), by().setRole(NodeRole.MANAGER))), "n1"),
                selects(List.of(entry("service", 1, by().setNamePrefix("name-"))), "s1"),
                selects(List.of(entry("service", 1, by().setReferencedSecretId("x1"))), "s1"),
                selects(List.of(entry("service", 1, by().setReferencedSecretId("x2"))), new String[0]),
                selects(List.of(entry("recipe", 1)), "r1"),
                selects(List.of(entry("other", 1)), new String[0]),
                selects(List.of(entry("resource", 1, by().setKind("recipe"))), "r1"),
                selects(List.of(entry("recipe", 1, by().setCustom(taste("sweet")))), "r1"),
                selects(List.of(entry("recipe", 1, by().setCustom(taste("sw")))), new String[0]),
                selects(List.of(entry("recipe", 1, by().setCustomPrefix(taste("sw")))), "r1"));
    }

    private static SelectByCustom.Builder taste(String value) {
        return SelectByCustom.newBuilder().setIndex("taste").setValue(value);
    }

    private static Arguments selects(List<WatchEntry> entries, String... ids) {
        return Arguments.of(entries, List.of(ids));
    }

    @ParameterizedTest
    @MethodSource
    @DisplayName("rule 9.2.5")
    void entriesThatMakeNoSenseAreRefused(WatchEntry entry, String refusal) throws IOException {
        assertThat(store.manager().refusal(WatchRequest.newBuilder().addEntries(entry).build()))
                .isEqualTo("INVALID_ARGUMENT: " + refusal);
    }

    static Stream<Arguments> entriesThatMakeNoSenseAreRefused() {
        String conflict = "conflicting filters specified: ";
        return Stream.of(
                Arguments.of(entry("", 1), "no kind of object specified"),
                Arguments.of(entry("task", 0), "unrecognized action"),
                Arguments.of(entry("task", 8), "unrecognized action"),
                Arguments.of(entry("task", -1), "unrecognized action"),
                Arguments.of(entry("task", 1, by()), "unrecognized filter"),
                Arguments.of(entry("task", 1, by().setId("a"), by().setIdPrefix("b")),
                        conflict + "there are several for id"),
                Arguments.of(entry("recipe", 1, by().setKind("x")), conflict + "there are several for kind"),
                Arguments.of(entry("node", 1, by().setServiceId("s1")), conflict + "no node has such a service_id"),
                Arguments.of(entry("task", 1, by().setDesiredStateValue(77)),
                        conflict + "no task has such a desired_state"));
    }
}
