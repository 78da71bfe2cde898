package io.osmia.shell.internal.volume;

import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LabelFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSpec;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "update", description = "Change the availability or labels of a volume.")
final class VolumeUpdate extends SessionCommand {

    @Parameters(paramLabel = "VOLUME", description = "Name, ID or ID prefix.")
    private String volume = "";

    @Option(names = "--availability", paramLabel = "active|pause|drain", description = "Availability: active for all tasks, pause for no new ones, drain for none.")
    private @Nullable Availability availability;

    @Mixin
    private final LabelFlags labels = new LabelFlags();

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    VolumeUpdate(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        Volume updated = OptimisticUpdate.of(this::update);
        output.print(session, updated.getId(), updated.getId(),
                "volume " + updated.getSpec().getAnnotations().getName() + " updated");
    }

    private Volume update() {
        Volume stored = session.client().volumes().get(volume);
        VolumeSpec.Builder spec = stored.getSpec().toBuilder();
        if (availability != null) {
            spec.setAvailability(availability.value());
        }
        labels.mergeInto(spec.getAnnotationsBuilder());
        if (spec.build().equals(stored.getSpec())) {
            throw Failure.refused("No change for volume " + volume);
        }
        UpdateVolumeRequest request = UpdateVolumeRequest.newBuilder()
                .setVolumeId(stored.getId())
                .setVolumeVersion(stored.getMeta().getVersion())
                .setSpec(spec)
                .build();
        return session.control().updateVolume(request).getVolume();
    }
}
