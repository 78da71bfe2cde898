package io.osmia.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.osmia.wire.swarmkit.Endpoint;
import java.util.Map;
import java.util.TreeMap;

/** The virtual addresses of a service's roles in one network (rule 5.15), in a field that SwarmKit's clients skip. */
public final class RoleAddresses {

    private static final int FIELD = UndeclaredField.ROLE_ADDRESSES.number;

    private RoleAddresses() {}

    /** The addresses with their prefix lengths, by role. */
    public static Map<String, String> of(Endpoint.VirtualIP ofService) {
        Map<String, String> addresses = new TreeMap<>();
        for (ByteString entry : ofService.getUnknownFields().getField(FIELD).getLengthDelimitedList()) {
            String[] pair = entry.toStringUtf8().split("=", 2);
            addresses.put(pair[0], pair[1]);
        }
        return addresses;
    }

    public static void add(Endpoint.VirtualIP.Builder ofService, String role, String address) {
        ofService.mergeUnknownFields(UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(FIELD, ByteString.copyFromUtf8(role + "=" + address)).build());
    }
}
