package io.osmia.shell.internal.volume;

import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.swarmkit.ListVolumesRequest;
import io.osmia.wire.swarmkit.Volume;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "ls", description = "List volumes.")
final class VolumeLs extends ListCommand<Volume> {

    VolumeLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Volume> ask() {
        return session.control().listVolumes(ListVolumesRequest.getDefaultInstance()).getVolumesList().stream()
                .sorted(Comparator.comparing(VolumeTexts::name).thenComparing(Volume::getId))
                .toList();
    }

    @Override
    protected void print(List<Volume> volumes) {
        TextTable table = new TextTable("ID", "Name", "Group", "Driver", "Availability", "Status");
        for (Volume volume : volumes) {
            table.row(
                    volume.getId(),
                    VolumeTexts.name(volume),
                    volume.getSpec().getGroup(),
                    volume.getSpec().getDriver().getName(),
                    VolumeTexts.availability(volume),
                    VolumeTexts.status(volume));
        }
        table.print(session.out());
    }
}
