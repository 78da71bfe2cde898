package io.osmia.client;

import com.google.protobuf.Message;
import io.osmia.wire.swarmkit.Meta;

/** Reads the fields that all objects of the store have. Their generated classes share no interface. */
final class StoredObjects {

    private StoredObjects() {}

    static String id(Object object) {
        return (String) field(object, "id");
    }

    static long version(Object object) {
        return ((Meta) field(object, "meta")).getVersion().getIndex();
    }

    private static Object field(Object object, String name) {
        Message message = (Message) object;
        return message.getField(message.getDescriptorForType().findFieldByName(name));
    }
}
