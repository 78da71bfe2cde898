package com.example.controller;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.ServiceSpec;

/** The program's own kind of object: some processes that each print a greeting. */
record Greeter(String greeting, int replicas) {

    static final String KIND = "example.greeter";

    /** Any protobuf message can be a payload; a {@code Struct} needs no generated code. */
    Struct payload() {
        return Struct.newBuilder()
                .putFields("greeting", Value.newBuilder().setStringValue(greeting).build())
                .putFields("replicas", Value.newBuilder().setNumberValue(replicas).build())
                .build();
    }

    static Greeter of(Resource object) {
        try {
            Struct payload = object.getPayload().unpack(Struct.class);
            return new Greeter(
                    payload.getFieldsOrThrow("greeting").getStringValue(),
                    (int) payload.getFieldsOrThrow("replicas").getNumberValue());
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the payload is no Struct with greeting and replicas", e);
        }
    }

    /** Sets the fields that the controller owns, and keeps the others. */
    ServiceSpec applyTo(ServiceSpec before, String name) {
        ServiceSpec.Builder spec = before.toBuilder();
        spec.getAnnotationsBuilder().setName(name).putLabels(KIND, name);
        spec.getReplicatedBuilder().setReplicas(replicas);
        spec.getTaskBuilder().getContainerBuilder()
                .setImage("osmia/host")
                .clearCommand().addCommand("sh").addCommand("-c").addCommand("echo \"$GREETING\"; exec sleep 3600")
                .clearEnv().addEnv("GREETING=" + greeting);
        return spec.build();
    }
}
