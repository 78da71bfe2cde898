package io.osmia.settings;

import static io.osmia.settings.Setting.label;
import static io.osmia.settings.ValueType.BOOLEAN;
import static io.osmia.settings.ValueType.TIME;
import static io.osmia.settings.ValueType.matching;
import static io.osmia.settings.ValueType.oneOf;
import static io.osmia.settings.ValueType.text;
import io.osmia.model.ExecutorNeed;
import io.osmia.model.HostPorts;
import io.osmia.settings.Setting.Flag.Kind;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.RouteMiddleware;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.PortConfig;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of the labels that configure a service. A declaration here gives a setting its checks, its flag with help and
 * completion, and its row in {@code distribution/docs/labels.md}.
 */
public final class ServiceSettings {

    public static final String UPDATES = "Updates";
    public static final String MACHINE = "Devices and the machine (the node has to allow them)";
    public static final String PLACEMENT = "Placement";
    public static final String NAMES = "Name resolution";
    public static final String PROBES = "Readiness and roles";
    private static final String AVAILABILITY = "Start order, drains and lost nodes";
    private static final String DATA = "Local volumes";
    private static final String PERIODIC = "Periodic jobs";
    private static final String SCALING = "Autoscaling";
    private static final String ACCESS = "Ports and sockets";
    private static final String ROUTES = "HTTPS";
    private static final String FILES = "Mounts, secrets and configs";
    private static final String HIDDEN = "";

    private static final List<Setting<?>> DECLARED = new ArrayList<>();

    // Rule 3.16.1

    public static final Setting<Integer> CANARY = add(label(UPDATES, "osmia.update.canary",
            matching("N", "(?!0+$)[0-9]{1,9}", "give a number of tasks, at least 1").map(Integer::valueOf))
            .flag("--update-canary").modes(Modes.NO_JOBS)
            .refusedIf(StagingLabels::isBlueGreen,
                    "a blue-green update cannot have canaries; remove this label or osmia.update.order")
            .refusedIf(spec -> spec.hasGlobal() && !HostPorts.of(spec.getEndpoint()).isEmpty(),
                    "the canary of a global service would need the host port of the old task on its node")
            .describe(
                    "Start N new tasks as canaries next to the old ones; the update then waits for 'service promote'.",
                    "1"));

    public static final Setting<String> ORDER =
            add(label(UPDATES, "osmia.update.order", oneOf(StagingLabels.BLUE_GREEN, AutomaticOrder.AUTO))
                    .flag("--update-order", Kind.SHARED).modes(Modes.NO_JOBS)
                    .refusedIf(spec -> StagingLabels.isBlueGreen(spec) && spec.getEndpoint().getPortsList().stream()
                            .anyMatch(port -> port.getPublishMode() == PortConfig.PublishMode.HOST),
                            "the traffic of a port in mode host cannot be switched to the new tasks; publish it in mode ingress")
                    .describe("blue-green: all new tasks start without traffic, and 'service promote' moves it."
                            + " auto: a service without data starts first if there is room; the default with a route.",
                            "blue-green"));

    public static final Setting<Duration> PROMOTE_AFTER = add(label(UPDATES, "osmia.update.promote-after", TIME)
            .flag("--update-promote-after").modes(Modes.NO_JOBS)
            .refusedIf(spec -> !StagingLabels.isStaged(spec),
                    "this label only applies to canary and blue-green updates; remove it")
            .describe("Promote a canary or blue-green update automatically when its new tasks have run this long.",
                    "5m"));

    public static final Setting<Duration> KEEP_OLD = add(label(UPDATES, "osmia.update.keep-old", TIME)
            .flag("--update-keep-old").byDefault("10m").needs(ORDER)
            .refusedIf(spec -> !StagingLabels.isBlueGreen(spec), "only a blue-green update keeps old tasks; remove it")
            .describe("How long the old tasks of a blue-green update keep running after the promotion.", "1h"));

    /** Rule 3.19.4. */
    public static final Setting<String> UNREADY = add(label(UPDATES, "osmia.update.unready", oneOf("replace", "wait"))
            .flag("--update-unready").modes(Modes.NO_JOBS)
            .describe("Whether an update replaces unready tasks while its new tasks are unready too."
                    + " Default: wait; replace for a service with max-unavailable, whose replicas may depend on each other.",
                    "wait"));

    /** Rule 3.18.4; {@link UpdateTimes} has the defaults of this label and the next. */
    public static final Setting<Duration> DEADLINE = add(label(UPDATES, "osmia.update.deadline", TIME)
            .flag("--update-deadline")
            .describe("An update fails if no new task becomes ready in this time. 0: no limit."
                    + " Default in an atomic or unattended deployment: 10m.", "30m"));
    public static final Setting<Duration> OBSERVE = add(label(UPDATES, "osmia.update.observe", TIME)
            .flag("--update-observe").modes(Modes.NO_JOBS)
            .describe("Observation period after all services are ready: if a task crashes in it, the deployment fails."
                    + " Default for a service with a route, and for git and automatic updates: 5m.", "1m"));
    /** The API takes it out of a promotion before the checks. */
    public static final Setting<String> PROMOTE = add(label(UPDATES, "osmia.promote", text(StagingLabels.NOW))
            .modes(Modes.NO_JOBS)
            .refusedIf(_ -> true, "only an update that waits for promotion takes this label, with the value now")
            .describe("Promotes a waiting update when it is set in an update request. The label is never stored.",
                    "now"));

    /** The add-on images acts on the labels of {@link #AUTO_UPDATES}. */
    public static final Setting<String> AUTO_UPDATE =
            add(label(UPDATES, "osmia.auto-update", oneOf("off", "notify", "deploy"))
                    .flag("--auto-update")
                    .describe("When the tag has a newer image: do nothing, report it, or deploy the new image.",
                            "deploy"));

    public static final Setting<DueTimes> AUTO_UPDATE_SCHEDULE = add(label(UPDATES, "osmia.auto-update.schedule",
            ValueType.of("WHEN", when -> Schedule.dueTimes(when, ZoneOffset.UTC)))
            .flag("--auto-update-schedule")
            .describe(
                    "When new images are deployed, as a cron expression. Default: the cluster's setting, or 04:00.",
                    "0 4 * * sun"));

    public static final Setting<ZoneId> AUTO_UPDATE_ZONE =
            add(label(UPDATES, "osmia.auto-update.zone", ValueType.of("ZONE", Schedule::zone))
                    .flag("--auto-update-zone")
                    .describe("Time zone of the schedule for new images. Default: the cluster's setting, or UTC.",
                            "Europe/Berlin"));

    public static final Setting<Duration> AUTO_UPDATE_MIN_AGE = add(label(UPDATES, "osmia.auto-update.min-age", TIME)
            .flag("--auto-update-min-age")
            .describe("Minimum age of a new image before it is deployed, counted from when its tag pointed to it.",
                    "72h"));

    public static final Setting<String> AUTO_UPDATE_TAGS =
            add(label(UPDATES, "osmia.auto-update.tags", oneOf("same", "patch"))
                    .flag("--auto-update-tags")
                    .describe(
                            "Which tags count as updates. patch: also a newer patch version, such as 1.2.4 for 1.2.3. same: only the current tag.",
                            "patch"));

    public static final Setting<String> PATCHED = add(label(HIDDEN, "osmia.auto-update.patched", text("IMAGE"))
            .describe("The patch version that an automatic update has deployed instead of the tag in the stack file.",
                    "app:1.2.4"));

    /** The cluster can have these labels too. */
    public static final List<Setting<?>> AUTO_UPDATES =
            List.of(AUTO_UPDATE, AUTO_UPDATE_SCHEDULE, AUTO_UPDATE_ZONE, AUTO_UPDATE_MIN_AGE, AUTO_UPDATE_TAGS);

    // Rules 3.12.1, 3.13.1, 3.14.1

    public static final Setting<List<String>> DEPENDS_ON =
            add(label(AVAILABILITY, "osmia.depends-on", ValueType.of("SERVICE", Dependencies::parse))
                    .flag("--depends-on", Kind.REPEATED).byDefault("").rule((names, _) -> Dependencies.problem(names))
                    .describe("New tasks wait until these services run, or these jobs have completed.", "db,migrate"));

    public static final Setting<List<String>> DEPENDS_ON_STARTED =
            add(label(AVAILABILITY, "osmia.depends-on.started", ValueType.of("SERVICES", Dependencies::parse))
                    .byDefault("").rule((names, _) -> Dependencies.problem(names))
                    .describe("Dependencies that only have to be started, not healthy.", "db"));

    /** {@link StartPeriod} has the default. */
    public static final Setting<Duration> START_PERIOD = add(label(AVAILABILITY, "osmia.min-start-period", TIME)
            .describe(
                    "Minimum start period of the health check. Default: 24h for a task that starts on empty data. In Compose mode 24h with a writable"
                            + " volume or bind mount, else 5m.",
                    "30m"));

    public static final Setting<MinRunning> MIN_RUNNING = add(label(AVAILABILITY, "osmia.min-running", MinRunning.TYPE)
            .flag("--min-running").modes(Modes.REPLICATED)
            .refusedIf(MinRunning::hasClusterVolume,
                    "a task with a cluster volume stops before its replacement starts; remove the label")
            .rule(MinRunning::problem)
            .describe(
                    "Updates, drains and backups keep at least this many tasks running. A drain starts replacements first.",
                    "50%"));
    /** Rule 3.19. */
    public static final Setting<MaxUnavailable> MAX_UNAVAILABLE =
            add(label(AVAILABILITY, "osmia.max-unavailable", MaxUnavailable.TYPE)
                    .flag("--max-unavailable").modes(Modes.REPLICATED)
                    .describe(
                            "Maximum number of unavailable replicas; updates, drains and backups wait rather than exceed it."
                                    + " Default for three or more slots with their own volumes: the parallelism of updates.",
                            "1"));

    public static final Setting<NodeLossPolicy> ON_NODE_LOST = add(label(AVAILABILITY, "osmia.on-node-lost",
            ValueType.of("POLICY", NodeLossPolicy::parse, "replace", "keep"))
            .flag("--on-node-lost").byDefault("replace").modes(Modes.NO_JOBS)
            .describe("What happens to the tasks of a node that is DOWN: replace, keep, or replace-after=TIME.",
                    "replace-after=10m"));

    /** Rule 5.7; {@link StopDelay} has the default. */
    public static final Setting<Duration> STOP_DELAY = add(label(AVAILABILITY, "osmia.stop-delay", TIME)
            .flag("--stop-delay").modes(Modes.NO_JOBS)
            .refusedIf(spec -> StopDelay.of(spec).compareTo(StopDelay.LONGEST) > 0, "give at most 10m")
            .describe(
                    "How long a task in a network keeps running after it is removed from load balancing, for proxies that poll."
                            + " Default: 1s, or 20s with labels for Traefik.",
                    "5s"));

    // Rules 5.15, 6.16
    public static final Setting<Probe> READY =
            add(label(PROBES, ProbeResults.READY_LABEL, ValueType.of("PROBE", ProbeLabels::parse))
                    .ofContainer().flag("--ready").modes(Modes.NO_JOBS)
                    .describe(
                            "Readiness probe. A task that fails it gets no new connections, and is not restarted for it."
                                    + " Forms: http[s]://[NAME]:PORT/PATH, tcp://:PORT, exec:COMMAND.",
                            "http://:8080/ready"));
    public static final Setting<Probe> ROLE =
            add(label(PROBES, ProbeLabels.ROLE_PREFIX + Setting.ANY_NAME, READY.type())
                    .ofContainer().flag("--role", Kind.SHARED).modes(Modes.NO_JOBS)
                    .rule((_, spec) -> ProbeLabels.problemOfRoles(spec))
                    .refusedIf(spec -> spec.getEndpoint().getMode() == EndpointSpec.ResolutionMode.DNSRR,
                            "a role needs a virtual address; use the endpoint mode vip")
                    .describe("The name NAME.SERVICE resolves to the tasks that pass this probe.",
                            "http://:8008/primary"));
    /** Rule 5.17. It is a label of the service, so adding it restarts no member. */
    public static final Setting<List<String>> EXCLUSIVE_ROLES =
            add(label(PROBES, "osmia.exclusive-roles", ValueType.of("ROLE", HostAccessLabels::entries))
                    .flag("--exclusive-role", Kind.REPEATED).byDefault("").modes(Modes.NO_JOBS)
                    .rule(ExclusiveRoles::problem)
                    .describe("Only one task gets the connections of this role, even if several pass its probe."
                            + " Default: the roles primary, master and leader.",
                            "primary"));
    public static final Setting<Duration> PROBE_PERIOD =
            add(label(PROBES, "osmia.probe-period", TIME.map(ProbeLabels::checkedPeriod))
                    .ofContainer().flag("--probe-period").byDefault("2s").modes(Modes.NO_JOBS)
                    .describe("How often the probes for readiness and roles run.", "10s"));
    public static final Setting<PortRoles> PORT_ROLES =
            add(label(PROBES, "osmia.port-roles", ValueType.of("PORT=ROLE", PortRoles::parse))
                    .flag("--port-role", Kind.REPEATED).byDefault("").modes(Modes.NO_JOBS)
                    .rule(PortRoles::problem)
                    .describe("Forward this published port only to the tasks with this role.", "5432=primary"));

    /** The cluster can have this label too, with the value disposable. */
    public static final Setting<String> VOLUMES = add(label(DATA, "osmia.volumes", oneOf("stay", "disposable"))
            .flag("--volume-policy")
            .describe("stay: pin the task to its node, even for empty volumes and temporary folders."
                    + " disposable: let it run on any node, without its files.", "stay"));

    public static final Setting<String> FIRST_NODE = add(label(DATA, "osmia.volumes.first-node", text("NODE_ID"))
            .describe("The node with the service's data, until the cluster has recorded where the data is.", "x3k9"));

    /** Rule 4.9.8. */
    public static final Setting<String> FORMER_WRITERS = add(label(DATA, "osmia.volumes.former-writers",
            text("SERVICES"))
            .describe(
                    "Set by 'stack up': services that were removed from the Compose file, but still write to this service's volumes.",
                    "shop_db"));

    /** Executors read it from the container. */
    public static final Setting<String> ADOPTED_VOLUMES = add(label(HIDDEN, "osmia.volumes.adopted", oneOf("true"))
            .ofContainer()
            .describe("The tasks mount the anonymous volume of an earlier container by its name.", "true"));

    public static final Setting<String> VOLUME_WRITERS =
            add(label(DATA, "osmia.volumes.writers", oneOf("one", "several"))
                    .byDefault("one")
                    .describe(
                            "several: other tasks and containers may write to the service's volumes at the same time.",
                            "several"));

    public static final Setting<DueTimes> BACKUP = add(label(DATA, "osmia.backup",
            ValueType.of("WHEN", when -> Schedule.dueTimes(when, ZoneOffset.UTC)))
            .flag("--backup").modes(Modes.REPLICATED)
            .refusedIf(
                    spec -> !NamedVolumes.anyWritten(spec.getTask(), true)
                            || VOLUMES.find(spec).filter("disposable"::equals).isPresent(),
                    "backups need a writable named volume or bind mount that is not disposable")
            .describe(
                    "Back up the volumes with restic on this cron schedule, in UTC. Tasks that write to them are paused briefly.",
                    "@daily"));
    public static final Setting<String> BACKUP_COMMAND = add(label(DATA, "osmia.backup.command", text("COMMAND"))
            .flag("--backup-command").byDefault("").needs(BACKUP)
            .describe(
                    "A shell command that writes a dump into a volume before each backup. The task is then never stopped for one.",
                    "redis-cli -e save"));
    public static final Setting<Integer> BACKUP_KEEP = add(label(DATA, "osmia.backup.keep",
            matching("N", "[1-9][0-9]{0,5}", "give a number of backups, at least 1").map(Integer::valueOf))
            .flag("--backup-keep").byDefault("14").needs(BACKUP)
            .describe("Number of backups to keep for each replica.", "30"));

    // Rule 3.3.7

    public static final Setting<DueTimes> SCHEDULE = add(label(PERIODIC, "osmia.schedule",
            ValueType.of("WHEN", when -> Schedule.dueTimes(when, ZoneOffset.UTC)))
            .flag("--schedule").modes(Modes.JOBS)
            .describe(
                    "Run the job on a cron schedule: five fields as in a crontab, or @hourly, @daily, @weekly, @monthly,"
                            + " '@every 90s'.",
                    "*/5 * * * *"));

    public static final Setting<ZoneId> ZONE =
            add(label(PERIODIC, "osmia.schedule.zone", ValueType.of("ZONE", Schedule::zone))
                    .flag("--schedule-zone").byDefault("UTC").needs(SCHEDULE)
                    .describe("Time zone of the schedule.", "Europe/Berlin"));

    public static final Setting<String> OVERLAP =
            add(label(PERIODIC, "osmia.schedule.overlap", oneOf("skip", "queue", "replace").anyCase().stripped())
                    .flag("--schedule-overlap").byDefault("skip").needs(SCHEDULE)
                    .describe(
                            "If the previous run has not finished: skip the new run, queue it, or replace the last one.",
                            "queue"));

    public static final Setting<String> MISSED =
            add(label(PERIODIC, "osmia.schedule.missed", oneOf("once", "skip").anyCase().stripped())
                    .flag("--schedule-missed").byDefault("once").needs(SCHEDULE)
                    .describe("If the cluster had no leader when a run was due: run once, or skip them.", "skip"));

    public static final Setting<Duration> TIMEOUT = add(label(PERIODIC, "osmia.schedule.timeout", TIME.stripped())
            .flag("--schedule-timeout").byDefault("0").needs(SCHEDULE)
            .describe("Stop a run after this time. 0: no limit.", "30m"));

    public static final Setting<Boolean> SUSPENDED =
            add(label(PERIODIC, "osmia.schedule.suspended", BOOLEAN.anyCase().stripped())
                    .flag("--schedule-suspended").byDefault("false").needs(SCHEDULE)
                    .describe("Suspend the schedule: start no scheduled runs.", "true"));

    // Rule 3.11.1

    public static final Setting<Autoscale> AUTOSCALE =
            add(label(SCALING, "osmia.autoscale", ValueType.of("SETTINGS", Autoscale::parse))
                    .flag("--autoscale").modes(Modes.REPLICATED).rule(Autoscale::problem)
                    .describe(
                            "Autoscale the replicas. Keys: min=1, max=N, cpu=70%, memory=80%, metric=NAME with target=N,"
                                    + " tolerance=10%, the delays up=0s and down=5m, period=15s.",
                            Autoscale.EXAMPLE));

    /** It has its own label because it may contain commas. */
    public static final Setting<String> AUTOSCALE_QUERY = add(label(SCALING, "osmia.autoscale.query", text("QUERY"))
            .flag("--autoscale-query").byDefault("").needs(AUTOSCALE)
            .describe("Query for the metric source; for metric=prometheus, a query for the load of the whole"
                    + " service.", "sum(queue_length)"));

    // Rule 4.2.5

    public static final Setting<List<String>> DEVICES =
            add(hostAccess("osmia.devices", ValueType.of("DEVICE", HostAccessLabels::parseDevices))
                    .flag("--device", Kind.SHARED).byDefault("").rule(HostAccessLabels::unreserved)
                    .describe(
                            "Devices for the containers: paths below /dev, CDI names, or resource:KIND for reserved generic resources.",
                            "/dev/dri,/dev/fuse"));

    public static final Setting<Boolean> PRIVILEGED = add(hostAccess("osmia.privileged", BOOLEAN)
            .flag("--privileged").byDefault("false")
            .describe("Give the containers all capabilities and devices.", "true"));

    public static final Setting<Long> SHM_SIZE =
            add(hostAccess("osmia.shm-size", ValueType.of("SIZE", HostAccessLabels::size))
                    .flag("--shm-size").byDefault("0")
                    .refusedIf(
                            spec -> ServiceSettings.SHM_SIZE.of(spec) > 0
                                    && ServiceSettings.IPC.of(spec).equals("host"),
                            "with osmia.ipc=host the container uses the machine's /dev/shm; leave out one of them")
                    .describe("Size of /dev/shm. 0: the engine's default.", "1g"));

    public static final Setting<String> PID = add(hostAccess("osmia.pid", oneOf("host", "private"))
            .flag("--pid").byDefault("private")
            .describe("Process namespace.", "host"));

    public static final Setting<String> IPC = add(hostAccess("osmia.ipc", oneOf("host", "private"))
            .flag("--ipc").byDefault("private")
            .describe("IPC namespace.", "host"));

    /** Rule 4.7. */
    public static final Setting<Integer> PRIORITY = add(label(PLACEMENT, "osmia.priority", Priority.TYPE)
            .flag("--priority").byDefault("0")
            .describe(
                    "Scheduling priority. A task that fits on no node preempts tasks of services with a lower priority.",
                    "100"));

    /** The cluster can have this label and the next too. */
    public static final Setting<String> STRATEGY = add(label(PLACEMENT, "osmia.strategy", text("STRATEGY"))
            .flag("--strategy")
            .describe(
                    "Strategy that places the tasks (see osmia strategy ls), instead of the cluster's; or several with weights, as in spread:2,binpack:1.",
                    "binpack"));

    public static final Setting<String> SHADOW = add(label(PLACEMENT, "osmia.strategy.shadow", text("NAME"))
            .describe("Strategy to run in shadow mode: its choices are only compared with the real placements.",
                    "binpack"));

    public static final Setting<Boolean> LIST_STARTING =
            add(label(NAMES, "osmia.list-starting-tasks", BOOLEAN.anyCase())
                    .flag("--list-starting-tasks").byDefault("false")
                    .describe("Whether the name tasks.NAME includes tasks that are not healthy yet.", "true"));

    /** Rule 5.16.4. */
    public static final Setting<String> REVERSE_NAME = add(label(NAMES, "osmia.reverse-name", oneOf("task", "hostname"))
            .flag("--reverse-name").byDefault("task")
            .describe(
                    "What a reverse look-up of a task's address gives: the task's name, or its host name if it has one.",
                    "hostname"));

    public static final Setting<RenewalAction> ON_SECRET_RENEWAL = add(label(FILES, "osmia.on-secret-renewal",
            ValueType.of("ACTION", RenewalAction::parse, "nothing", "restart", "SIGHUP"))
            .ofContainer().flag("--on-secret-renewal").byDefault("nothing")
            .refusedIf(spec -> !Modes.NO_JOBS.include(spec) && RenewalAction.of(spec.getTask()).restarts(),
                    "a job is not restarted; give a signal or nothing")
            .describe("What happens after a provider has renewed a secret: nothing, a signal, or a rolling restart.",
                    "SIGHUP"));

    /** Executors read it. */
    public static final Setting<String> RELABEL = add(label(FILES, "osmia.selinux-relabel",
            matching("TARGET:OPTION", "/[^,:]*+:[zZ](?:,/[^,:]*+:[zZ])*+",
                    "give targets of bind mounts, each with :z or :Z"))
            .describe("Bind mounts whose files get an SELinux label: z for a shared one, Z for a private one.",
                    "/data:Z"));

    public static final Setting<PortAddresses> PORT_ADDRESSES =
            add(label(ACCESS, "osmia.port-addresses", ValueType.of("ADDRESS[:PORT]", PortAddresses::parse))
                    .flag("--publish", Kind.SHARED).byDefault("")
                    .rule(PortAddresses::problem)
                    .describe("The addresses on which published ports are open.", "127.0.0.1:5432,10.0.0.0/24:53/udp"));

    // Rule 5.8

    public static final Setting<List<HttpRoute>> ROUTE = add(routes(HttpRoute.LABEL).flag("--route", Kind.REPEATED)
            .describe("Route HTTPS requests for this host and path to this port of the tasks.", "shop.example.org:80"));

    public static final Setting<List<HttpRoute>> PREVIEW_ROUTE =
            add(routes(HttpRoute.PREVIEW_LABEL).flag("--preview-route", Kind.REPEATED)
                    .describe("A route that leads only to the new tasks during an update.", "next.example.org:80"));

    public static final Setting<List<RouteMiddleware>> ROUTE_MIDDLEWARES =
            add(label(ROUTES, RouteMiddleware.LABEL, ValueType.of("[ROUTE=]NAME", RouteMiddleware::parse))
                    .flag("--route-middleware", Kind.REPEATED).byDefault("").needs(ROUTE).rule(RouteLabels::problem)
                    .describe("Middlewares of Traefik for all routes of the service, or for one.", "auth@swarm"));

    public static final Setting<String> ROUTE_SCHEME = add(label(ROUTES, HttpRoute.SCHEME_LABEL, oneOf("http", "h2c"))
            .flag("--route-scheme").byDefault("http").needs(ROUTE)
            .describe("The protocol of the routed ports; gRPC needs h2c.", "h2c"));

    public static final Setting<String> ROUTE_PROXY =
            add(label(ROUTES, HttpRoute.PROXY_LABEL, oneOf("true"))
                    .describe("The tasks may connect to the routed ports of all services, as a reverse proxy needs to.",
                            "true"));

    public static final Setting<String> DOCKER_SOCKET = add(socket(ACCESS, "osmia.docker-socket")
            .refusedIf(spec -> !DockerSocket.isMounted(spec.getTask()),
                    "it needs a bind mount with the source " + DockerSocket.PATH
                            + "; add the mount or remove the label")
            .describe("The kind of Docker socket that a task gets for a bind mount of " + DockerSocket.PATH + ".",
                    "viewer"));

    public static final Setting<String> DOCKER_SOCKET_MARK = add(socket(HIDDEN, "osmia.docker-socket.default")
            .describe("The default kind of Docker socket, for a service from a stack file or the Docker API.",
                    "swarm"));

    public static final Setting<String> OLD_NETWORKS = add(label(HIDDEN, "osmia.docker-api.old-networks", text("true"))
            .describe(
                    "Records that the client set the networks in the field Networks, so the Docker API returns them there.",
                    "true"));

    public static final Setting<String> COMPOSE = add(label(HIDDEN, "osmia.stack.compose", oneOf("true"))
            .describe("The files of the service's stack are read as Docker Compose reads them.", "true"));

    /** See {@link OneOffJobs}. It is a label of the container, because the executor has to know it too. */
    public static final Setting<String> ONE_OFF = add(label(HIDDEN, "osmia.stack.run", oneOf("true"))
            .ofContainer().modes(Modes.JOBS)
            .describe("The task starts when a client has attached to its input and output.", "true"));

    /** See {@link StoppedSpecs}. */
    public static final Setting<String> STOPPED = add(label(HIDDEN, "osmia.stack.stopped", text("SETTINGS"))
            .describe("The settings that 'stack start' restores.", "replicas=3"));

    /** Has to follow all declarations. */
    public static final SettingsTable TABLE = new SettingsTable(DECLARED);

    private ServiceSettings() {}

    private static <T> Setting<T> add(Setting<T> setting) {
        DECLARED.add(setting);
        return setting;
    }

    private static Setting.Builder<List<HttpRoute>> routes(String key) {
        return label(ROUTES, key, ValueType.of("HOST[/PATH]:PORT", HttpRoute::parse)).byDefault("").modes(Modes.NO_JOBS)
                .refusedIf(spec -> spec.getEndpoint().getMode() == EndpointSpec.ResolutionMode.DNSRR,
                        "a route needs a virtual address; use the endpoint mode vip");
    }

    private static <T> Setting.Builder<T> hostAccess(String key, ValueType<T> type) {
        return label(MACHINE, key, type).ofContainer()
                .refusedIf(spec -> ExecutorNeed.of(spec.getTask()).hostProcess(),
                        "devices, privileges and namespaces of the machine only apply to containers, not to osmia/host");
    }

    private static Setting.Builder<String> socket(String topic, String key) {
        return label(topic, key, oneOf("viewer", "engine", "swarm"));
    }
}
