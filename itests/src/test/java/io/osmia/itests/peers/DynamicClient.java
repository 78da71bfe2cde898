package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.TlsChannelCredentials;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.osmia.itests.harness.Distribution;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A client of the Control API in Java that has no generated classes: protoc reads the {@code .proto} files of the
 * archive for it.
 */
record DynamicClient(ServiceDescriptor control, ManagedChannel channel) implements AutoCloseable {

    /** @param certificates the folder that {@code osmia cluster certificate} has written */
    static DynamicClient of(Path scratch, String address, Path certificates)
            throws IOException, InterruptedException, DescriptorValidationException {
        TlsChannelCredentials.Builder tls = TlsChannelCredentials.newBuilder()
                .keyManager(
                        certificates.resolve("swarm-node.crt").toFile(),
                        certificates.resolve("swarm-node.key").toFile())
                .trustManager(certificates.resolve("swarm-root-ca.crt").toFile());
        ServiceDescriptor control = protocol(scratch).findServiceByName("Control");
        return new DynamicClient(
                control,
                Grpc.newChannelBuilder(address, tls.build()).overrideAuthority("swarm-manager").build());
    }

    private static FileDescriptor protocol(Path scratch)
            throws IOException, InterruptedException, DescriptorValidationException {
        Path set = scratch.resolve("protocol");
        List<String> command = List.of(
                protoc().toString(),
                "-I" + Distribution.HOME.resolve("proto"),
                "-I" + wellKnown(scratch.resolve("include")),
                "--include_imports",
                "--descriptor_set_out=" + set,
                "api/control.proto");
        Distribution.Result result = Distribution.run(Map.of(), command);
        assertThat(result.code()).as(result.err()).isZero();
        // Each file comes after those that it imports.
        List<FileDescriptor> known = new ArrayList<>();
        for (FileDescriptorProto file : FileDescriptorSet.parseFrom(Files.readAllBytes(set)).getFileList()) {
            known.add(FileDescriptor.buildFrom(file, known.toArray(FileDescriptor[]::new)));
        }
        return known.getLast();
    }

    /** The protoc with which this build has compiled the protocol. */
    private static Path protoc() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../bundles/base/wire/target/protobuf-maven-plugin"))) {
            return files.filter(file -> file.getFileName().toString().matches("protoc-\\p{XDigit}+\\.exe"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Provides protobuf's well-known {@code .proto} files, which an installation of protoc would include. */
    private static Path wellKnown(Path include) throws IOException {
        Path folder = Files.createDirectories(include.resolve("google/protobuf"));
        for (String name : List.of("any", "descriptor", "duration", "timestamp", "wrappers")) {
            String file = name + ".proto";
            try (InputStream in = FileDescriptor.class.getResourceAsStream("/google/protobuf/" + file)) {
                Files.copy(in, folder.resolve(file));
            }
        }
        return include;
    }

    /** Calls a method of the Control API. Request and answer are in protobuf's text format. */
    String call(String name, String request) throws TextFormat.ParseException {
        var method = control.findMethodByName(name);
        DynamicMessage.Builder message = DynamicMessage.newBuilder(method.getInputType());
        TextFormat.merge(request, message);
        MethodDescriptor<DynamicMessage, DynamicMessage> call = MethodDescriptor
                .newBuilder(marshaller(method.getInputType()), marshaller(method.getOutputType()))
                .setType(MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(control.getFullName(), name))
                .build();
        return ClientCalls.blockingUnaryCall(channel, call, CallOptions.DEFAULT, message.build()).toString();
    }

    private static MethodDescriptor.Marshaller<DynamicMessage> marshaller(Descriptor type) {
        return ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(type));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
