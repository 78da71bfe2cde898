package io.osmia.agent.internal;

import static io.osmia.settings.node.NodeSetting.EXECUTOR;
import static io.osmia.settings.node.NodeSetting.GENERIC_NODE_RESOURCES;
import io.osmia.agent.TaskFreezes;
import io.osmia.agent.TaskNetworks;
import io.osmia.agent.Workloads;
import io.osmia.agent.internal.attachments.AttachmentExecutor;
import io.osmia.agent.internal.hosting.EngineMemory;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.hosting.TaskSockets;
import io.osmia.agent.internal.journal.BootRecord;
import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.agent.internal.session.Agent;
import io.osmia.agent.internal.session.MachineMemory;
import io.osmia.agent.internal.session.NodeDescriber;
import io.osmia.agent.internal.sockets.NodeSockets;
import io.osmia.agent.internal.task.ExecutorQuestions;
import io.osmia.agent.internal.task.HandOver;
import io.osmia.agent.internal.volumes.NodeVolumes;
import io.osmia.agent.internal.volumes.TaskVolumes;
import io.osmia.api.executor.OtherContainers;
import io.osmia.csi.StorageDrivers;
import io.osmia.model.GenericResources;
import io.osmia.roles.Channels;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.DockerSockets;
import io.osmia.roles.ExecutorExchange;
import io.osmia.roles.ExecutorValidation;
import io.osmia.roles.JournalKey;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerLink;
import io.osmia.roles.NodeInstance;
import io.osmia.roles.PluginTrials;
import io.osmia.roles.Registration;
import io.osmia.roles.Remotes;
import io.osmia.roles.SessionNews;
import io.osmia.roles.StartFailure;
import io.osmia.roles.WorkerRole;
import io.osmia.settings.node.NodeSetting;
import io.osmia.settings.node.NodeSettings;
import io.osmia.transport.Endpoints;
import io.osmia.wire.swarmkit.Resources;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.bundle.Capability;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.Version;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/**
 * The agent of this node. Stopping it leaves all workloads running; the next start takes them over. Promotion and
 * demotion do not restart it: the manager on this node is just one more manager that it can connect to.
 */
@Capability(namespace = "osgi.service", attribute = "objectClass:List<String>=\"io.osmia.agent.TaskFreezes\"", effective = "active")
@Component(service = {Workloads.class, AgentComponent.class, ExecutorExchange.class}, immediate = true)
public final class AgentComponent implements Workloads, ExecutorExchange {

    private final Agent agent;
    private final TaskJournal journal;
    private final TaskHost host;
    private final HandOver handOver;
    private final ServiceRegistration<?> questions;
    private final ServiceRegistration<?> freezes;
    private final Registration credentialChanges;
    private final StorageDrivers drivers;
    private final NodeVolumes volumes;
    private final AttachmentExecutor attachments;
    private final NodeSockets sockets;
    // guarded by this
    private @Nullable Endpoints own;

    @Activate
    public AgentComponent(
            BundleContext bundle,
            @Reference WorkerRole role,
            @Reference Credentials credentials,
            @Reference JournalKey journalKey,
            @Reference Remotes remotes,
            @Reference Channels channels,
            @Reference NodeSettings settings,
            @Reference Clock clock,
            @Reference DockerSockets dockerSockets,
            @Reference TaskHost host)
            throws IOException {
        this.host = host;
        EngineMemory.attach(settings.stateDir().resolve("worker").resolve("engine"), settings.get(EXECUTOR), host);
        Path tasks = settings.stateDir().resolve("worker").resolve("tasks");
        drivers = new StorageDrivers(StorageDrivers.folder(settings.stateDir()));
        volumes = new NodeVolumes(
                settings.stateDir().resolve("worker").resolve("volumes"), drivers, this::driversChanged);
        host.use(volumes);
        String version = version(bundle.getBundle().getVersion());
        attachments = new AttachmentExecutor(version, () -> host.executors().able(OtherContainers.class));
        host.executors().add(attachments);
        Resources resources = Resources.newBuilder()
                .setMemoryBytes(MachineMemory.total())
                .addAllGeneric(GenericResources.parse(settings.get(GENERIC_NODE_RESOURCES)))
                .build();
        NodeDescriber describer = new NodeDescriber(settings.hostname(), version, resources, credentials, host);
        journal = new TaskJournal(tasks, journalKey.get(),
                BootRecord.lastReboot(tasks.resolveSibling("boot"), clock.now()));
        agent = new Agent(
                role.nodeId(),
                remotes,
                journal,
                host,
                describer,
                channels,
                why -> bundle.registerService(StartFailure.class, () -> why, null),
                clock,
                new SplittableRandom());
        NodeInstance instance = NodeInstance.of(settings.stateDir());
        describer.identify(instance);
        describer.runsWithout(settings.get(NodeSetting.WITHOUT));
        if (instance.mayBeCopy()) {
            agent.worker().deferStarts();
        }
        handOver = new HandOver(host.executors(), agent.worker());
        sockets = new NodeSockets(settings.stateDir(), dockerSockets, host, agent.worker()::tasks);
        host.use(sockets);
        agent.addLinkListener(sockets);
        agent.addLinkListener(host.images());
        agent.start();
        sockets.resume();
        volumes.start();
        credentialChanges = credentials.onChange(agent::credentialsChanged);
        questions =
                bundle.registerService(new String[] {ExecutorValidation.class.getName(), PluginTrials.class.getName()},
                        new ExecutorQuestions(agent.worker()), null);
        freezes = bundle.registerService(TaskFreezes.class, agent.worker().freezes(), null);
    }

    private void driversChanged() {
        agent.descriptionMayDiffer();
    }

    private static String version(Version version) {
        return version.getMajor() + "." + version.getMinor() + "." + version.getMicro();
    }

    /** The manager on this node now accepts connections. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY, unbind = "managerGone")
    synchronized void managerHere(Endpoints endpoints) {
        own = endpoints;
        agent.managerHere(endpoints.selfAddress());
    }

    synchronized void managerGone(Endpoints endpoints) {
        // A newer manager may have replaced this one already.
        if (own == endpoints) {
            own = null;
            agent.managerGone();
        }
    }

    /** The manager on this node has refused sessions until now, so the agent need not wait for the end of its back-off. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY, unbind = "leadershipGone")
    synchronized void leadershipHere(Leadership leadership) {
        if (own != null) {
            agent.managerHere(own.selfAddress());
        }
    }

    void leadershipGone(Leadership leadership) {
        // The session ends by itself.
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY, unbind = "removeSessionListener")
    void addSessionListener(SessionNews listener) {
        agent.addSessionListener(listener);
    }

    void removeSessionListener(SessionNews listener) {
        agent.removeSessionListener(listener);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY, unbind = "removeLinkListener")
    void addLinkListener(ManagerLink listener) {
        agent.addLinkListener(listener);
    }

    void removeLinkListener(ManagerLink listener) {
        agent.removeLinkListener(listener);
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY, unbind = "networksGone")
    void networksHere(TaskNetworks networks) {
        host.networks().come(networks);
        agent.descriptionMayDiffer();
    }

    void networksGone(TaskNetworks networks) {
        host.networks().go(networks);
    }

    /** The agent, for the other components of this bundle. */
    public Agent agent() {
        return agent;
    }

    public TaskJournal journal() {
        return journal;
    }

    @Override
    public boolean stopAll(Duration bound) {
        return agent.stopAll(bound);
    }

    @Override
    public boolean leave(Duration bound) {
        return agent.leave(bound);
    }

    @Override
    public void withdrawAll(Duration bound) throws InterruptedException {
        host.networks().drain(agent.worker().withdrawAll(), bound);
    }

    @Override
    public boolean announceRestart(Duration bound) throws InterruptedException {
        return agent.announceRestart(bound);
    }

    @Override
    public int running() {
        return agent.worker().running();
    }

    @Override
    public Optional<String> objection(String kind, Set<Integer> handleVersions) {
        return handOver.objection(kind, handleVersions);
    }

    @Override
    public int workloads(String kind) {
        return handOver.workloads(kind);
    }

    @Override
    public Optional<String> trouble(long bundle) {
        return handOver.trouble(bundle);
    }

    @Override
    public boolean hasSessions(long bundle) {
        return handOver.hasSessions(bundle);
    }

    @Override
    public Exchange begin(String kind, Set<Long> former, long newcomer) {
        return handOver.begin(kind, former, newcomer);
    }

    @Deactivate
    void stop() {
        freezes.unregister();
        questions.unregister();
        credentialChanges.close();
        agent.close();
        host.use(TaskSockets.NONE);
        sockets.close();
        host.executors().remove(attachments);
        host.use(TaskVolumes.NONE);
        volumes.close();
        drivers.close();
    }
}
