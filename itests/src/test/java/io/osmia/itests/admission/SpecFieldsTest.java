package io.osmia.itests.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.Context;
import io.osmia.addon.baseline.BaselinePolicy;
import io.osmia.api.admission.Finding;
import io.osmia.control.RefusedException;
import io.osmia.control.admission.ReviewedObjects;
import io.osmia.control.calls.Admission;
import io.osmia.control.calls.NetworkCalls;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.control.calls.VolumeCalls;
import io.osmia.model.Ownership;
import io.osmia.roles.Clock;
import io.osmia.scheduler.PlacementRules;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.store.loop.CountingIds;
import io.osmia.store.machine.ForkedStore;
import io.osmia.store.machine.LocalStore;
import io.osmia.transport.Caller;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.CreateNetworkRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ReplicatedService;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Walks every field of the specs that a deployer of the team shop can submit, in a cluster with the objects of the team blog. */
class SpecFieldsTest {

    private static final String FILE = "src/test/resources/teams/spec-fields.txt";
    private static final String DEPLOYER = ClientRole.DEPLOYER.inCertificate(List.of("shop"));
    private static final String BLOG = "blog_x";

    private record Line(String verdict, String message, List<String> fields, String example) {}

    private static Stream<Line> lines() throws IOException {
        return Files.readAllLines(Path.of(FILE)).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> {
                    String[] parts = line.split(" \\| ", 2);
                    List<String> words = List.of(parts[0].split(" ", -1));
                    return new Line(words.get(0), words.get(1), words.subList(2, words.size()),
                            parts.length == 2 ? parts[1] : "");
                });
    }

    @Test
    void everyFieldAndLabelIsClassified() throws IOException {
        Set<String> known = lines().flatMap(line -> line.fields().stream().map(field -> line.message() + " " + field))
                .collect(Collectors.toSet());
        Stream<String> fields =
                Stream.of(ServiceSpec.getDescriptor(), NetworkSpec.getDescriptor(), VolumeSpec.getDescriptor(),
                        SecretSpec.getDescriptor(), ConfigSpec.getDescriptor()).flatMap(spec -> unknown(spec, known));
        Stream<String> labels = ServiceSettings.TABLE.settings().stream().map(setting -> "label " + setting.key())
                .filter(label -> !known.contains(label));

        assertThat(Stream.concat(fields, labels)).as("decide what these give to a deployer, and add them to " + FILE)
                .isEmpty();
    }

    private static Stream<String> unknown(Descriptor type, Set<String> known) {
        return type.getFields().stream().filter(field -> !known.contains(type.getName() + " " + field.getName()))
                .flatMap(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField()
                        ? unknown(field.getMessageType(), known)
                        : Stream.of(type.getName() + " " + field.getName()));
    }

    @Test
    void thePolicyAcceptsTheLabelsThatHaveNoRule() throws IOException {
        ServiceSpec.Builder spec = (ServiceSpec.Builder) base("label");
        lines().filter(
                line -> line.message().equals("label") && List.of("own", "quota", "api").contains(line.verdict()))
                .flatMap(line -> line.fields().stream())
                .forEach(key -> spec.getAnnotationsBuilder().putLabels(key, ""));
        assertThat(findings(spec.build())).isEmpty();
    }

    @TestFactory
    Stream<DynamicTest> eachExampleIsRefused() throws IOException {
        return lines().filter(line -> !List.of("own", "quota", "unsupported").contains(line.verdict()))
                .map(line -> DynamicTest.dynamicTest(line.toString(), () -> {
                    Message.Builder example = base(line.message()).clear();
                    TextFormat.merge(line.example(), example);
                    Message.Builder base = base(line.message());
                    if (example.build() instanceof ServiceSpec own && own.getTask().getNetworksCount() > 0) {
                        ((ServiceSpec.Builder) base).getTaskBuilder().clearNetworks();
                    }
                    Message spec = base.mergeFrom(example.build()).build();
                    if (line.verdict().equals("api")) {
                        as(DEPLOYER, () -> create(base(line.message()).build()));
                        as(ClientRole.OPERATOR.inCertificate(), () -> create(spec));
                        assertThatThrownBy(() -> as(DEPLOYER, () -> create(spec))).isInstanceOf(RefusedException.class);
                    } else {
                        assertThat(findings(spec)).extracting(Finding::rule).containsExactly(line.verdict());
                    }
                }));
    }

    /** A valid spec that has a place for this message. */
    private static Message.Builder base(String message) {
        Annotations.Builder own = Annotations.newBuilder().setName("shop_x").putLabels(Ownership.STACK_LABEL, "shop");
        return switch (message) {
            case "NetworkSpec", "IPAMConfig" -> NetworkSpec.newBuilder().setAnnotations(own);
            case "SecretSpec" -> SecretSpec.newBuilder().setAnnotations(own);
            case "VolumeSpec", "VolumeSecret" -> VolumeSpec.newBuilder().setAnnotations(own)
                    .setDriver(Driver.newBuilder().setName("nfs"))
                    .setAccessMode(
                            VolumeAccessMode.newBuilder().setMount(VolumeAccessMode.MountVolume.getDefaultInstance()));
            default ->
                ServiceSpec.newBuilder().setAnnotations(own).setReplicated(ReplicatedService.getDefaultInstance())
                        .setTask(TaskSpec.newBuilder().setContainer(ContainerSpec.newBuilder().setImage("nginx"))
                                .addNetworks(NetworkAttachmentConfig.newBuilder().setTarget("shop_net")));
        };
    }

    private static void as(String role, Runnable call) {
        Context.current().withValue(Caller.KEY, new Caller("ci", role, "", "", false)).run(call);
    }

    private static Message create(Message spec) {
        StoreAccess store = cluster();
        return switch (spec) {
            case ServiceSpec service -> new ServiceCalls(store, defaults(PlacementRules.class))
                    .create(CreateServiceRequest.newBuilder().setSpec(service).build());
            case NetworkSpec network ->
                new NetworkCalls(store).create(CreateNetworkRequest.newBuilder().setSpec(network).build());
            case VolumeSpec volume ->
                new VolumeCalls(store).create(CreateVolumeRequest.newBuilder().setSpec(volume).build());
            default -> store.write(tx -> tx.create(Table.SECRETS,
                    Secret.newBuilder().setId("new").setSpec((SecretSpec) spec).build()));
        };
    }

    private static List<Finding> findings(Message spec) {
        View view = cluster().view();
        List<Finding> findings = new ArrayList<>();
        Admission admission = Admission.of((_, request, _) -> {
            findings.addAll(new BaselinePolicy(defaults(BaselinePolicy.Config.class)).review(request.get()));
            return List.of();
        });
        as(DEPLOYER, () -> admission.admit(view, () -> switch (spec) {
            case ServiceSpec service -> ReviewedObjects.of(view, service);
            case NetworkSpec network -> ReviewedObjects.of(view, network);
            default -> ReviewedObjects.of(view, (VolumeSpec) spec);
        }));
        return findings;
    }

    private static <T> T defaults(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : method.getDefaultValue()));
    }

    private static StoreAccess cluster() {
        Clock clock = () -> Instant.EPOCH;
        Annotations blog = Annotations.newBuilder().setName(BLOG).putLabels(Ownership.STACK_LABEL, "blog")
                .putLabels("traefik.http.routers.blog.rule", "").build();
        try (LocalStore empty = new LocalStore(clock)) {
            Store store = new ForkedStore(empty.view(), clock);
            store.update(1, tx -> {
                tx.create(Table.EXTENSIONS, Extension.newBuilder().setId("teams")
                        .setAnnotations(Annotations.newBuilder().setName(Teams.KIND)).build());
                Stream.of("shop", "blog").forEach(team -> tx.create(Table.RESOURCES,
                        Teams.resource(Team.newBuilder().setName(team).addStacks(team).build()).setId(team).build()));
                tx.create(Table.SECRETS,
                        Secret.newBuilder().setId(BLOG).setSpec(SecretSpec.newBuilder().setAnnotations(blog)).build());
                tx.create(Table.CONFIGS,
                        Config.newBuilder().setId(BLOG).setSpec(ConfigSpec.newBuilder().setAnnotations(blog)).build());
                tx.create(Table.NETWORKS, Network.newBuilder().setId(BLOG)
                        .setSpec(NetworkSpec.newBuilder().setAnnotations(blog)).build());
                tx.create(Table.NETWORKS, Network.newBuilder().setId("shop_net").setSpec(NetworkSpec.newBuilder()
                        .setAnnotations(
                                Annotations.newBuilder().setName("shop_net").putLabels(Ownership.STACK_LABEL, "shop")))
                        .build());
                tx.create(Table.VOLUMES,
                        Volume.newBuilder().setId(BLOG).setSpec(VolumeSpec.newBuilder().setAnnotations(blog)).build());
                return tx.create(Table.SERVICES, Service.newBuilder().setId(BLOG).setSpec(ServiceSpec.newBuilder()
                        .setAnnotations(blog)
                        .setEndpoint(EndpointSpec.newBuilder().addPorts(PortConfig.newBuilder().setPublishedPort(81))))
                        .build());
            });
            return new StoreAccess(store, 1, clock, new CountingIds());
        }
    }
}
