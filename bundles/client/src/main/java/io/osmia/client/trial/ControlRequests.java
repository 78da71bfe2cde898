package io.osmia.client.trial;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.ControlGrpc;

/** Requests of the Control service as values, which go to a {@link Trial} first and to the cluster afterwards. */
public final class ControlRequests {

    private ControlRequests() {}

    /** @param request one of the requests in {@link TrialRequest} */
    public static TrialRequest wrap(Message request) {
        FieldDescriptor field = TrialRequest.getDescriptor().getFields().stream()
                .filter(change -> change.getMessageType().equals(request.getDescriptorForType()))
                .findFirst()
                .orElseThrow();
        return TrialRequest.newBuilder().setField(field, request).build();
    }

    public static Message unwrap(TrialRequest request) {
        return (Message) request.getAllFields().values().iterator().next();
    }

    /** Makes the write that takes this request. Returns the id of the object; empty for a removal. */
    @SuppressWarnings("unchecked") // the method is chosen by the type of its request
    public static String write(OsmiaClient client, Message request) {
        var method = (MethodDescriptor<Message, Message>) ControlGrpc.getServiceDescriptor().getMethods().stream()
                .filter(each -> each.getRequestMarshaller() instanceof MethodDescriptor.ReflectableMarshaller<?> type
                        && type.getMessageClass().isInstance(request))
                .findFirst()
                .orElseThrow();
        Message response =
                ClientCalls.blockingUnaryCall(client.channel(), method, client.control().getCallOptions(), request);
        return response.getAllFields().values().stream().map(Message.class::cast).findFirst()
                .map(object -> (String) object.getField(object.getDescriptorForType().findFieldByName("id")))
                .orElse("");
    }

    public static String write(OsmiaClient client, TrialRequest.Builder change) {
        return write(client, unwrap(change.build()));
    }
}
