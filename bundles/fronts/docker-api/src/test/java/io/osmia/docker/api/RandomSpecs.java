package io.osmia.docker.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.osmia.wire.Times;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Makes messages by walking their descriptors, so that a field of a later protocol is tested without a change here. */
record RandomSpecs(Random random, Set<String> skipped) {

    private static final List<String> TEXTS = List.of("web", "a b", "ä\"\\\n\0😀", "<&>", "0", "null");

    /** Sets about two thirds of the fields, apart from those whose names are in {@code skipped}. */
    <M extends Message> M of(M prototype) {
        Message.Builder builder = prototype.newBuilderForType();
        for (FieldDescriptor field : prototype.getDescriptorForType().getFields()) {
            // A driver without a name is refused, and JSON has no place for the presence of one.
            if (!skipped.contains(name(field)) && (field.getName().equals("name") || random.nextInt(3) > 0)) {
                set(builder, field);
            }
        }
        @SuppressWarnings("unchecked") // the builder of a message builds messages of its class
        M built = (M) builder.build();
        return built;
    }

    /** Such as {@code ContainerSpec.image}. */
    static String name(FieldDescriptor field) {
        return field.getContainingType().getName() + "." + field.getName();
    }

    private void set(Message.Builder builder, FieldDescriptor field) {
        if (!field.isRepeated()) {
            builder.setField(field, value(builder, field));
            return;
        }
        for (int i = field.isMapField() ? 0 : random.nextInt(2); i >= 0; i--) {
            builder.addRepeatedField(field, value(builder, field));
        }
    }

    private Object value(Message.Builder parent, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case STRING -> TEXTS.get(random.nextInt(TEXTS.size())) + random.nextInt(1_000_000);
            case BYTE_STRING -> ByteString.copyFromUtf8(TEXTS.get(random.nextInt(TEXTS.size())));
            case BOOLEAN -> random.nextBoolean();
            case INT -> random.nextInt(4) == 0 ? 0 : random.nextInt();
            case LONG -> random.nextInt(4) == 0 ? 0L : random.nextLong();
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextDouble();
            case ENUM -> field.getEnumType().getValues().get(random.nextInt(field.getEnumType().getValues().size()));
            case MESSAGE -> field.getMessageType().equals(com.google.protobuf.Duration.getDescriptor())
                    ? Times.of(Duration.ofNanos(random.nextLong(1, Long.MAX_VALUE)))
                    : of(parent.newBuilderForField(field).build());
        };
    }
}
