package io.osmia.control.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import com.google.protobuf.Message;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A store without replication, and managers that serve watches of it through gRPC within the process. */
final class WatchedStore implements AutoCloseable {

    /** A capacity so large that the history drops nothing. */
    static final long LARGE = 1 << 20;

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private final List<AutoCloseable> opened = new ArrayList<>();

    @Override
    public void close() throws Exception {
        for (AutoCloseable one : opened.reversed()) {
            one.close();
        }
        store.close();
    }

    /** A manager that starts to serve watches now. */
    Manager manager(long capacity, Duration patience) throws IOException {
        WatchServer service = new WatchServer(store, capacity, patience);
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name).addService(service).build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        opened.add(service::stop);
        opened.add(server::shutdownNow);
        opened.add(channel::shutdownNow);
        return new Manager(service, channel);
    }

    Manager manager() throws IOException {
        return manager(LARGE, Duration.ofSeconds(30));
    }

    record Manager(WatchServer service, ManagedChannel channel) {

        Iterator<WatchMessage> call(WatchRequest request) {
            return WatchGrpc.newBlockingStub(channel).withDeadlineAfter(30, TimeUnit.SECONDS).watch(request);
        }

        /** Starts a watch, and returns once it is established. */
        Iterator<WatchMessage> watch(WatchRequest request) {
            Iterator<WatchMessage> messages = call(request);
            assertThat(messages.next()).isEqualTo(WatchMessage.getDefaultInstance());
            return messages;
        }

        String refusal(WatchRequest request) {
            return WatchedStore.refusal(call(request));
        }
    }

    static String refusal(Iterator<WatchMessage> messages) {
        StatusRuntimeException refusal = catchThrowableOfType(StatusRuntimeException.class, messages::next);
        assertThat(refusal).as("the watch goes on").isNotNull();
        return String.valueOf(refusal.getMessage());
    }

    View view() {
        return store.view();
    }

    void commit(Consumer<Tx> body) {
        store.update(1, tx -> {
            body.accept(tx);
            return 0;
        });
    }

    <T extends Message> void create(Table<T> table, T object) {
        commit(tx -> tx.create(table, object));
    }

    static Service service(String id) {
        Service.Builder service = Service.newBuilder().setId(id);
        service.getSpecBuilder().getAnnotationsBuilder().setName("name-" + id);
        return service.build();
    }
}
