package io.osmia.shell.internal.machines;

import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.client.reboots.Reboots;
import io.osmia.model.NodeSoftware;
import io.osmia.model.Ownership;
import io.osmia.settings.AutomaticOrder;
import io.osmia.settings.BackupSettings;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.settings.VolumePolicy;
import io.osmia.settings.VolumeWriters;
import io.osmia.shell.internal.cluster.Clusters;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OptionalQueries;
import io.osmia.text.QuotedWords;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AlertStatus;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.ListAlertsRequest;
import io.osmia.wire.osmia.ListPluginSettingsRequest;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.PluginSettingsGrpc;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a cluster with the sections of {@code production.md}. */
final class ProductionChecks {

    record Gap(String text, String command) {}

    private final NodeConnection session;
    private final Cluster cluster;
    private final List<Node> nodes;
    private final List<ServiceSpec> services;

    ProductionChecks(NodeConnection session) {
        this.session = session;
        cluster = session.client().linearizable().clusters().get(Clusters.NAME);
        nodes = session.client().nodes().list();
        services = session.client().services().list().stream().map(Service::getSpec).toList();
    }

    Map<String, Supplier<Stream<Gap>>> bySubject() {
        Map<String, Supplier<Stream<Gap>>> checks = new LinkedHashMap<>();
        checks.put("managers", this::managers);
        checks.put("nodes", this::nodes);
        checks.put("room", this::room);
        checks.put("updates", this::updates);
        checks.put("https", this::https);
        checks.put("networks", this::networks);
        checks.put("alerts", this::alerts);
        checks.put("patches", () -> gapIf(!label(ServiceSettings.AUTO_UPDATE.key()).matches("deploy|notify"),
                "automatic image updates are off, so newer images are neither deployed nor reported",
                "osmia cluster update --label-add osmia.auto-update=deploy"));
        checks.put("backups", this::backups);
        checks.put("volumes", this::volumes);
        checks.put("memory", this::memory);
        checks.put("reboots", this::reboots);
        checks.put("problems", this::problems);
        return checks;
    }

    private Stream<Gap> managers() {
        long count = nodes.stream().filter(Node::hasManagerStatus).count();
        return gapIf(count < 3,
                "the cluster has " + count + " of the 3 managers that it needs to survive the loss of one",
                nodes.size() > count ? "osmia node promote NODE" : "osmia node add USER@MACHINE");
    }

    private Stream<Gap> nodes() {
        return Stream.of(nodesThat(node -> !Reboots.isPresent(node), "nodes that are down or unreachable",
                "osmia node inspect %s"),
                nodesThat(node -> node.getSpec().getAvailability() != NodeSpec.Availability.ACTIVE, "drained or paused",
                        "osmia node activate %s"),
                gapIf(nodes.stream().filter(NodeSoftware::isOsmia).map(NodeSoftware::version).distinct().count() > 1,
                        "the nodes run different versions", "osmia cluster upgrade FILE"))
                .flatMap(gaps -> gaps);
    }

    /** A task that waits for its data lacks no room. */
    private Stream<Gap> room() {
        List<String> pinned =
                services.stream().filter(this::keepsData).map(spec -> spec.getAnnotations().getName()).toList();
        return session.plans().getPlan(GetPlanRequest.newBuilder().setAnyOneDown(true).build()).getLossesList().stream()
                .flatMap(loss -> gapOf(
                        loss.getShortServicesList().stream().map(ServicePlan::getName)
                                .filter(name -> !pinned.contains(name)),
                        "services that would lack replicas if node " + loss.getNode() + " failed",
                        "osmia cluster what-if --down " + QuotedWords.quote(loss.getNode())));
    }

    private Stream<Gap> updates() {
        return servicesThat(spec -> hasRoute(spec) && !keepsData(spec) && !StagingLabels.isStaged(spec)
                && ((spec.getUpdate().getOrder() != UpdateConfig.UpdateOrder.START_FIRST
                        && !AutomaticOrder.startsFirst(spec))
                        || (spec.getUpdate().getFailureAction() != UpdateConfig.FailureAction.ROLLBACK
                                && Ownership.stack(spec.getAnnotations()).isEmpty())),
                "deploying a broken version can cause downtime for these services",
                "osmia service update --update-order start-first --update-failure-action rollback %s");
    }

    private Stream<Gap> https() {
        boolean hasProxy =
                services.stream().anyMatch(spec -> spec.getAnnotations().containsLabels("osmia.route.proxy"));
        return servicesThat(spec -> hasRoute(spec) && !hasProxy, "routes without a proxy",
                "osmia route enable --email ADDRESS");
    }

    /** An upgrade has stored these settings, so that it cut nothing off. */
    private Stream<Gap> networks() {
        String bypassed = label(NetworkLabels.BYPASS);
        String unconfined = label(NetworkLabels.UNCONFINED);
        return Stream.of(
                gapIf(label(NetworkLabels.WIREGUARD).isEmpty(), "the traffic between nodes is not encrypted",
                        "osmia cluster update --wireguard"),
                gapIf(!bypassed.isEmpty(), "these published ports stay open even if ufw or firewalld blocks them: "
                        + bypassed,
                        "osmia cluster update --label-rm " + NetworkLabels.BYPASS),
                gapIf(!unconfined.isEmpty(), "these services of teams could read credentials from the cloud"
                        + " provider's metadata service: " + unconfined,
                        "osmia cluster update --label-rm " + NetworkLabels.UNCONFINED))
                .flatMap(gaps -> gaps);
    }

    private Stream<Gap> alerts() {
        List<AlertStatus> alerts = session.alerts().listAlerts(ListAlertsRequest.getDefaultInstance()).getAlertsList();
        Predicate<AlertStatus> pings = status -> Times.of(status.getAlert().getPing()).isPositive();
        return Stream.concat(
                gapIf(alerts.stream().allMatch(AlertStatus::getOnlyPings), "no alert is set up for problems",
                        "osmia alert add phone URL --preset ntfy"),
                gapIf(alerts.stream().noneMatch(pings), "no heartbeat alert detects an outage of the whole cluster",
                        "osmia alert add alive URL --preset ping"));
    }

    private Stream<Gap> backups() {
        return Stream.concat(
                gapIf(label(BackupSettings.SCHEDULE).equals("off"), "the managers write no backups",
                        "osmia cluster update --backup-schedule @daily"),
                gapIf(label(BackupSettings.RESTIC).isEmpty() && label(BackupSettings.FOLDER).isEmpty(),
                        "no copy of the cluster's state is stored outside of the managers",
                        "osmia cluster update --backup-restic SECRET --backup-age KEY"));
    }

    private Stream<Gap> volumes() {
        return servicesThat(spec -> keepsData(spec) && !isSaved(spec), "volumes without backups",
                "osmia service update --label-add osmia.backup=@daily %s");
    }

    private Stream<Gap> memory() {
        return nodesThat(
                node -> OptionalQueries.space(session, node.getId()).filter(space -> space.getMemoryEvictBytes() == 0)
                        .isPresent(),
                "a memory leak can stall these machines",
                "on each: remove memory.evict.bytes from /etc/osmia/io.osmia.space.cfg");
    }

    private Stream<Gap> reboots() {
        boolean hasWindow = PluginSettingsGrpc.newBlockingStub(session.client().channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listPluginSettings(ListPluginSettingsRequest.newBuilder().setName("reboots").build()).getSettingsList()
                .stream()
                .anyMatch(setting -> setting.getKey().equals("window") && !setting.getEffectiveValue().isEmpty());
        return Stream.concat(
                nodesThat(node -> new Reboots(session.client()).boot(node).getRebootRequired(), "waiting for a reboot",
                        "osmia node reboot %s"),
                gapIf(!hasWindow, "machines are not rebooted automatically after a kernel update",
                        "osmia plugin set reboots window='0 1 * * 0'"));
    }

    private Stream<Gap> problems() {
        return gapOf(
                session.problems().listProblems(ListProblemsRequest.getDefaultInstance()).getProblemsList().stream()
                        .filter(problem -> !problem.hasAcknowledgement()).map(Concern::getCode).distinct(),
                "open", "osmia status");
    }

    private boolean keepsData(ServiceSpec spec) {
        return spec.hasReplicated() && NamedVolumes.anyWritten(spec.getTask(), false)
                && VolumePolicy.of(spec, () -> List.of(cluster)) != VolumePolicy.DISPOSABLE;
    }

    /** A volume that services share needs a schedule at only one of them. Replicas that spread have a copy on each node. */
    private boolean isSaved(ServiceSpec spec) {
        Set<String> saved = services.stream().filter(other -> ServiceSettings.BACKUP.isSet(other) && !spreads(other))
                .flatMap(other -> VolumeWriters.written(other.getTask().getContainer(), true).stream())
                .filter(name -> !name.contains("{{")).collect(Collectors.toSet());
        List<Mount> own = VolumePolicy.of(spec, () -> List.of(cluster)).dataMounts(spec);
        return ServiceSettings.BACKUP.isSet(spec)
                || (!spreads(spec) && !own.isEmpty() && saved.containsAll(NamedVolumes.names(own.stream())));
    }

    private static boolean spreads(ServiceSpec spec) {
        return spec.getReplicated().getReplicas() > 1 && spec.getTask().getPlacement().getMaxReplicas() > 0;
    }

    private static boolean hasRoute(ServiceSpec spec) {
        return ServiceSettings.ROUTE.isSet(spec);
    }

    private String label(String key) {
        return cluster.getSpec().getAnnotations().getLabelsOrDefault(key, "");
    }

    private Stream<Gap> nodesThat(Predicate<Node> lacks, String text, String command) {
        return gapOf(nodes.stream().filter(lacks).map(NodeName::of), text, command);
    }

    private Stream<Gap> servicesThat(Predicate<ServiceSpec> lacks, String text, String command) {
        return gapOf(services.stream().filter(lacks).map(spec -> spec.getAnnotations().getName()), text, command);
    }

    /** @param command {@code %s} stands for the first name */
    private static Stream<Gap> gapOf(Stream<String> names, String text, String command) {
        List<String> sorted = names.sorted().toList();
        return sorted.stream().limit(1).map(
                first -> new Gap(text + ": " + String.join(", ", sorted),
                        command.replace("%s", QuotedWords.quote(first))));
    }

    private static Stream<Gap> gapIf(boolean lacks, String text, String command) {
        return lacks ? Stream.of(new Gap(text, command)) : Stream.empty();
    }
}
