package io.osmia.itests.memory;

import static io.osmia.itests.memory.FullManager.atOnce;
import static io.osmia.itests.memory.LargeRequests.LONGEST;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.Descriptor;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.osmia.docker.api.DockerApi;
import io.osmia.itests.LongTest;
import io.osmia.itests.dashboard.PageSocket;
import io.osmia.itests.docker.DockerHost;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.RawCalls;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.wire.MethodRoles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Sends the largest requests to every method and route of a manager with 100,000 tasks, several at a time (rule 7.9.7). */
@LongTest
@Timeout(value = 1, unit = TimeUnit.HOURS)
@ExtendWith(SharedCluster.class)
class AllRequestsIT {

    private static final int CALLERS = Integer.getInteger("osmia.memory.callers", 2);

    /** A request of empty elements with this length has room alone, so it reaches its handler. */
    private static final int ADMITTED = 300_000;

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static FullManager manager;

    @BeforeAll
    static void start() throws Exception {
        manager = new FullManager(dir);
        manager.start(100_000);
    }

    @AfterAll
    static void end() throws Exception {
        manager.close();
    }

    @Test
    void everyMethod() throws Exception {
        for (Descriptors.MethodDescriptor method : MethodRoles.descriptors().toList()) {
            Descriptor type = method.getInputType();
            List<Set<Status.Code>> outcomes = new ArrayList<>();
            for (byte[] request : List.of(new byte[0], LargeRequests.emptyElements(type, ADMITTED),
                    LargeRequests.emptyElements(type, LONGEST), LargeRequests.longText(type, LONGEST))) {
                outcomes.add(new TreeSet<>(atOnce(CALLERS, () -> call(method, request))));
            }
            check(method.getFullName(), outcomes);
        }
    }

    /** Ends the call when its answer begins. A stream that has nothing to tell ends with its deadline. */
    private static Status.Code call(Descriptors.MethodDescriptor method, byte[] request) {
        ClientCall<byte[], byte[]> call = manager.node.channel().newCall(
                RawCalls.method(method.getService().getFullName() + "/" + method.getName(), MethodType.BIDI_STREAMING),
                CallOptions.DEFAULT.withDeadlineAfter(method.isServerStreaming() ? 3 : 60, TimeUnit.SECONDS));
        CompletableFuture<Status.Code> outcome = new CompletableFuture<>();
        call.start(new ClientCall.Listener<>() {
            @Override
            public void onHeaders(Metadata headers) {
                outcome.complete(Status.Code.OK);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                outcome.complete(status.getCode());
            }
        }, new Metadata());
        call.sendMessage(request);
        call.halfClose();
        Status.Code code = outcome.join();
        call.cancel("the answer is not needed", null);
        return code;
    }

    @Test
    void everyRoute() throws Exception {
        Set<String> routes = routes();
        assertThat(routes).contains("GET /configs/{}", "POST /containers/create");
        List<byte[]> bodies = Stream.of(LargeRequests.emptyObjects(ADMITTED), LargeRequests.emptyObjects(LONGEST),
                LargeRequests.longName(LONGEST)).map(text -> text.getBytes(UTF_8)).toList();
        for (String route : routes) {
            String name = route.contains("/configs") ? "config-0" : route.contains("/nodes") ? "full" : "many";
            String[] parts = route.replace("{}", route.startsWith("DELETE") ? "absent" : name).split(" ");
            List<Set<String>> outcomes = new ArrayList<>();
            for (byte[] body : route.startsWith("P") ? bodies : List.of(new byte[0])) {
                outcomes.add(
                        new TreeSet<>(atOnce(CALLERS, () -> status(parts[0], parts[1] + "?version=1&stdout=1", body))));
            }
            check(route, outcomes);
        }
    }

    /** Each pattern is cut down to its first alternative. */
    private static Set<String> routes() {
        return new TreeSet<>(DockerApi.routes().stream()
                .map(route -> route.replaceAll("\\(/\\.\\+\\)|\\|[^)]*|[()?+]", "")).toList());
    }

    private static String status(String method, String path, byte[] body) {
        try (InputStream answer = DockerHost.of(manager.node).open(method, path, body)) {
            return new String(answer.readNBytes("HTTP/1.1 200".length()), UTF_8).replaceFirst(".* ", "");
        } catch (IOException answeredBeforeTheBody) {
            return "closed";
        }
    }

    @Test
    void everyMethodOfAPage() throws Exception {
        PageSocket.Login login = manager.administratorsLogin();
        for (Descriptors.MethodDescriptor method : MethodRoles.clientMethods()) {
            String name = method.getService().getName() + "/" + method.getName();
            check(name, new TreeSet<>(atOnce(CALLERS, () -> {
                try (PageSocket page = new PageSocket(login)) {
                    JsonObject answer = page.call(name, "{}");
                    return answer.has("code") ? answer.get("code").getAsString() : "OK";
                }
            })));
        }
    }

    @Test
    void theLongestTablesOfShells() throws Exception {
        for (String line : List.of("task ls", "service ps many", "service inspect many", "service ls", "config ls")) {
            for (String shell : List.of("viewer", "osmia shell")) {
                check(shell + " " + line, new TreeSet<>(
                        atOnce(CALLERS, () -> manager.sh(shell + " '" + line + " | count'").out().strip())));
            }
        }
    }

    private static void check(String what, Object outcomes) throws IOException {
        System.out.println("AllRequestsIT: " + what + " " + outcomes);
        manager.assertUnharmed(what);
    }
}
