package io.osmia.shell.internal.volume;

import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.text.Amount;
import io.osmia.client.text.Pairs;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.VolumeKeys;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.Topology;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "create", description = "Create a volume and print its id. Its driver then creates the storage.", sortOptions = false, footer = {
    "", "A database whose data moves with it to another node:",
    "  osmia volume create --driver nfs.example.org data",
    "  osmia service create --name db --image redis \\",
    "      --mount type=cluster,src=data,dst=/data"})
final class VolumeCreate extends SessionCommand {

    /** Whether tasks on one node or on several may use the volume at a time. */
    enum Scope {
        SINGLE,
        MULTI
    }

    /** Which tasks may use the volume at the same time. */
    enum Sharing {
        NONE,
        READONLY,
        ONEWRITER,
        ALL
    }

    /** Whether tasks get a folder or a block device. */
    enum Type {
        MOUNT,
        BLOCK
    }

    @Parameters(paramLabel = "NAME", description = "Name.")
    private String name = "";

    @Option(names = {"-d", "--driver"}, paramLabel = "NAME", required = true, description = "Storage driver.")
    private String driver = "";

    @Option(names = {"-o", "--opt"}, paramLabel = "KEY=VALUE", description = "Option of the volume driver. Repeatable.")
    private List<String> options = new ArrayList<>();

    @Option(names = "--secret", paramLabel = "KEY=SECRET", description = "Secret that the driver needs. Repeatable.")
    private List<String> secrets = new ArrayList<>();

    @Option(names = "--group", paramLabel = "NAME", description = "Volume group. A task can request any volume of a group.")
    private String group = "";

    @Option(names = "--scope", paramLabel = "single|multi", description = "Whether tasks on several nodes may use the volume. Default: single.")
    private Scope scope = Scope.SINGLE;

    @Option(names = "--sharing", paramLabel = "none|readonly|onewriter|all", description = "Sharing mode: one task, any number of readers, one writer with readers, or any number of writers. Default: none.")
    private Sharing sharing = Sharing.NONE;

    @Option(names = "--type", paramLabel = "mount|block", description = "Access type. Only mount, a file system, is supported.")
    private Type type = Type.MOUNT;

    @Option(names = "--fs-type", paramLabel = "TYPE", description = "File system, such as ext4 or xfs. Default: the driver's.")
    private String fileSystem = "";

    @Option(names = "--mount-flag", paramLabel = "OPTION", description = "Mount option, such as noatime. Repeatable.")
    private List<String> mountFlags = new ArrayList<>();

    @Option(names = "--adopt", paramLabel = "STORAGE", description = "Use the existing storage of this name instead of new storage. 'volume rm' then keeps the data.")
    private @Nullable String adopted;

    @Option(names = "--required-bytes", paramLabel = "SIZE", description = "Smallest size, such as 10g.")
    private String required = "0";

    @Option(names = "--limit-bytes", paramLabel = "SIZE", description = "Largest size.")
    private String limit = "0";

    @Option(names = "--topology-required", paramLabel = "KEY=VALUE,...", description = "Topology from which the volume has to be reachable. Repeatable.")
    private List<String> requiredPlaces = new ArrayList<>();

    @Option(names = "--topology-preferred", paramLabel = "KEY=VALUE,...", description = "Topology from which the volume should be reachable. Repeatable.")
    private List<String> preferredPlaces = new ArrayList<>();

    @Option(names = "--availability", paramLabel = "active|pause|drain", description = "Default: active.")
    private Availability availability = Availability.ACTIVE;

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Label. Repeatable.")
    private List<String> labels = new ArrayList<>();

    VolumeCreate(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        CreateVolumeRequest request =
                CreateVolumeRequest.newBuilder().setSpec(spec()).build();
        try {
            session.out().println(session.control().createVolume(request).getVolume().getId());
        } catch (StatusRuntimeException e) {
            throw Failure.ofCreate("volume", name, e);
        }
    }

    private VolumeSpec spec() {
        VolumeSpec.Builder spec = VolumeSpec.newBuilder().setGroup(group).setAvailability(availability.value());
        spec.getAnnotationsBuilder().setName(name);
        spec.getDriverBuilder().setName(driver);
        spec.setAccessMode(access());
        Map<String, String> secretsByKey;
        try {
            spec.getAnnotationsBuilder().putAllLabels(Pairs.parse(labels, "label"));
            if (adopted != null) {
                spec.getAnnotationsBuilder().putLabels(VolumeKeys.ADOPT, adopted);
            }
            spec.getDriverBuilder().putAllOptions(Pairs.parse(options, "option"));
            secretsByKey = new TreeMap<>(Pairs.parse(secrets, "secret"));
            long least = Amount.bytes(required);
            long most = Amount.bytes(limit);
            if (least > 0 || most > 0) {
                spec.getCapacityRangeBuilder().setRequiredBytes(least).setLimitBytes(most);
            }
            for (String place : requiredPlaces) {
                spec.getAccessibilityRequirementsBuilder().addRequisite(topology(place));
            }
            for (String place : preferredPlaces) {
                spec.getAccessibilityRequirementsBuilder().addPreferred(topology(place));
            }
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
        OsmiaClient client = session.client();
        for (Map.Entry<String, String> secret : secretsByKey.entrySet()) {
            spec.addSecretsBuilder()
                    .setKey(secret.getKey())
                    .setSecret(client.secrets().get(secret.getValue()).getId());
        }
        return spec.build();
    }

    private VolumeAccessMode access() {
        VolumeAccessMode.Builder access = VolumeAccessMode.newBuilder()
                .setScope(
                        scope == Scope.SINGLE
                                ? VolumeAccessMode.Scope.SINGLE_NODE
                                : VolumeAccessMode.Scope.MULTI_NODE)
                .setSharing(switch (sharing) {
                    case NONE -> VolumeAccessMode.Sharing.NONE;
                    case READONLY -> VolumeAccessMode.Sharing.READ_ONLY;
                    case ONEWRITER -> VolumeAccessMode.Sharing.ONE_WRITER;
                    case ALL -> VolumeAccessMode.Sharing.ALL;
                });
        if (type == Type.BLOCK && !(fileSystem.isEmpty() && mountFlags.isEmpty())) {
            throw Failure.usage("--fs-type and --mount-flag need --type mount: a block volume has no file system");
        }
        return type == Type.BLOCK
                ? access.setBlock(VolumeAccessMode.BlockVolume.getDefaultInstance()).build()
                : access.setMount(
                        VolumeAccessMode.MountVolume.newBuilder().setFsType(fileSystem).addAllMountFlags(mountFlags))
                        .build();
    }

    private static Topology topology(String place) {
        return Topology.newBuilder()
                .putAllSegments(Pairs.parse(List.of(place.split(",")), "place"))
                .build();
    }
}
