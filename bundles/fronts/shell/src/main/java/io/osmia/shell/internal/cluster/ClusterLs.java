package io.osmia.shell.internal.cluster;

import io.osmia.shell.internal.command.ListCommand;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ListClustersRequest;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "ls", description = "List clusters. There is always exactly one.")
final class ClusterLs extends ListCommand<Cluster> {

    ClusterLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected List<Cluster> ask() {
        return session.control().listClusters(ListClustersRequest.getDefaultInstance()).getClustersList();
    }

    @Override
    protected void print(List<Cluster> clusters) {
        TextTable table = new TextTable("ID", "Name");
        clusters.forEach(cluster -> table.row(
                cluster.getId(), cluster.getSpec().getAnnotations().getName()));
        table.print(session.out());
    }
}
