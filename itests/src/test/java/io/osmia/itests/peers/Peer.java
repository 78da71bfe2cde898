package io.osmia.itests.peers;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.Timestamp;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.RawCalls;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListNodesResponse;
import io.osmia.wire.swarmkit.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * One server of the Control API. It remembers the objects that got a name, and answers in lines that are the same for
 * two servers unless they behave differently.
 */
final class Peer {

    private static final String OK = "OK";

    private static final Pattern REPEATED = Pattern.compile("\\$\\((.) \\* ([0-9]+)\\)");
    private static final Pattern NAMED = Pattern.compile("\\$([a-z0-9]+)(\\.version)?");
    private static final Pattern ID = Pattern.compile("\\b[0-9a-z]{25}\\b");

    /**
     * Fields whose values come from the machine, the certificate authority or a random number, and so differ between
     * servers.
     */
    private static final Set<String> OF_ITS_OWN = Set.of(
            "Node.description", "Node.certificate", "Node.attachments", "NodeStatus.addr", "ManagerStatus.raft_id",
            "ManagerStatus.addr", "RootCA.ca_cert", "RootCA.ca_cert_hash", "JoinTokens.worker", "JoinTokens.manager",
            "VirtualIP.addr");

    private final RawCalls calls;
    private final Map<String, String> ids = new HashMap<>();
    private final Map<String, Long> versions = new HashMap<>();

    Peer(Channel channel) {
        calls = new RawCalls(channel);
    }

    /** The major version of the server's Docker Engine, which the server reports soon after its start. */
    int engineVersion() {
        String version = await("the version of the engine").until(this::engine, text -> text.contains("."));
        return Integer.parseInt(version.substring(0, version.indexOf('.')));
    }

    private String engine() throws InvalidProtocolBufferException {
        byte[] nodes = calls.call(ControlGrpc.getListNodesMethod(), ListNodesRequest.getDefaultInstance());
        return ListNodesResponse.parseFrom(nodes).getNodesList().stream()
                .map(node -> node.getDescription().getEngine().getEngineVersion())
                .findFirst()
                .orElse("");
    }

    private static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(Node.SOON)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20));
    }

    /** The answer: either one line with the code and text of a refusal, or OK and one line for each value. */
    List<String> ask(Question question) {
        if (question.until().isEmpty()) {
            return askOnce(question);
        }
        return await(question.toString())
                .until(() -> askOnce(question),
                        lines -> lines.stream().anyMatch(line -> line.contains(question.until())));
    }

    private List<String> askOnce(Question question) {
        MethodDescriptor<Message, Message> method = method(question.call());
        try {
            Message.Builder request = prototype(method.getRequestMarshaller()).newBuilderForType();
            TextFormat.merge(filled(question.request()), request);
            Message answer = prototype(method.getResponseMarshaller())
                    .getParserForType()
                    .parseFrom(calls.call(method, request.build()));
            if (!question.name().isEmpty()) {
                remember(question.name(), answer);
            }
            return lines(answer);
        } catch (StatusRuntimeException refused) {
            Status status = refused.getStatus();
            return List.of(status.getCode() + ": " + comparable(String.valueOf(status.getDescription())).strip());
        } catch (TextFormat.ParseException | InvalidProtocolBufferException e) {
            throw new IllegalArgumentException(question.toString(), e);
        }
    }

    @SuppressWarnings("unchecked") // all methods of the service have messages of protobuf
    private static MethodDescriptor<Message, Message> method(String name) {
        return (MethodDescriptor<Message, Message>) ControlGrpc.getServiceDescriptor().getMethods().stream()
                .filter(method -> name.equals(method.getBareMethodName()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no call " + name));
    }

    private static Message prototype(MethodDescriptor.Marshaller<Message> marshaller) {
        return ((MethodDescriptor.PrototypeMarshaller<Message>) marshaller).getMessagePrototype();
    }

    private String filled(String request) {
        String repeated = REPEATED.matcher(request)
                .replaceAll(match -> match.group(1).repeat(Integer.parseInt(match.group(2))));
        return NAMED.matcher(repeated)
                .replaceAll(match -> match.group(2) == null
                        ? known(ids, match.group(1))
                        : known(versions, match.group(1)).toString());
    }

    private static <T> T known(Map<String, T> values, String name) {
        return Optional.ofNullable(values.get(name))
                .orElseThrow(() -> new IllegalArgumentException("no object was called " + name));
    }

    /** Remembers the only object in an answer. */
    private void remember(String name, Message answer) {
        FieldDescriptor field = answer.getDescriptorForType().getFields().getFirst();
        Message object = (Message) (field.isRepeated() ? answer.getRepeatedField(field, 0) : answer.getField(field));
        ids.put(name, (String) object.getField(object.getDescriptorForType().findFieldByName("id")));
        Message meta = (Message) object.getField(object.getDescriptorForType().findFieldByName("meta"));
        Version version = (Version) meta.getField(meta.getDescriptorForType().findFieldByName("version"));
        versions.put(name, version.getIndex());
    }

    private List<String> lines(Message answer) {
        List<String> lines = new ArrayList<>(List.of(OK));
        add("", answer, lines);
        return lines;
    }

    private void add(String path, Message message, List<String> lines) {
        boolean moved = message instanceof Version version && version.getIndex() != 0;
        if (message instanceof Timestamp || moved) {
            lines.add(path + ": ...");
        } else if (message.getAllFields().isEmpty()) {
            lines.add(path + ": {}");
        } else {
            message.getAllFields().forEach((field, value) -> {
                String below = (path.isEmpty() ? "" : path + '.') + field.getName();
                if (OF_ITS_OWN.contains(field.getContainingType().getName() + '.' + field.getName())) {
                    lines.add(below + ": ...");
                } else if (field.isRepeated()) {
                    addAll(below, field, (List<?>) value, lines);
                } else {
                    addValue(below, value, lines);
                }
            });
        }
    }

    private void addAll(String path, FieldDescriptor field, List<?> values, List<String> lines) {
        List<List<String>> elements = new ArrayList<>();
        for (Object value : values) {
            List<String> element = new ArrayList<>();
            addValue("", value, element);
            elements.add(element);
        }
        // Objects are listed by their random ids, and maps have no order.
        if (field.isMapField() || !path.contains(".")) {
            elements.sort(Comparator.comparing(element -> String.join("\n", element)));
        }
        for (int index = 0; index < elements.size(); index++) {
            String prefix = path + '[' + index + ']';
            elements.get(index).forEach(line -> lines.add(prefix + (line.startsWith(":") ? "" : ".") + line));
        }
    }

    private void addValue(String path, Object value, List<String> lines) {
        if (value instanceof Message message) {
            add(path, message, lines);
        } else {
            String text = value instanceof ByteString bytes ? TextFormat.escapeBytes(bytes) : value.toString();
            lines.add(path + ": " + comparable(text));
        }
    }

    /** The text with names in place of ids. */
    private String comparable(String text) {
        String named = text;
        for (Map.Entry<String, String> entry : ids.entrySet()) {
            named = named.replace(entry.getValue(), '$' + entry.getKey());
        }
        return ID.matcher(named).replaceAll("ID").replace("\n", "\\n");
    }
}
