package io.osmia.agent.internal.usage;

import io.grpc.Channel;
import io.grpc.Status;
import io.osmia.transport.StandingCall;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.osmia.StatisticsGrpc;
import io.osmia.wire.osmia.TaskUsage;
import io.osmia.wire.osmia.UsageQuery;
import io.osmia.wire.osmia.UsageReport;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The call over which the leader requests measurements and this node reports them. */
public final class UsageStream extends StandingCall.Call<UsageReport, UsageQuery> {

    private static final Logger LOG = LoggerFactory.getLogger(UsageStream.class);

    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final UsageMeter meter;
    private final ProxyMeter proxies;
    private final MachineMeter machine = new MachineMeter();

    private UsageStream(UsageMeter meter, ProxyMeter proxies) {
        this.meter = meter;
        this.proxies = proxies;
    }

    public static StandingCall begin(Channel manager, UsageMeter meter, ProxyMeter proxies) {
        return StandingCall.begin("usage-calls", PAUSES, () -> {
            UsageStream call = new UsageStream(meter, proxies);
            StatisticsGrpc.newStub(manager).report(call);
            return call;
        });
    }

    @Override
    protected void take(UsageQuery query) {
        Thread.ofVirtual().name("usage").start(() -> answer(query));
    }

    private void answer(UsageQuery query) {
        try {
            List<TaskUsage> tasks = meter.measure(query.getTaskIdsList(), Set.copyOf(query.getFreshTaskIdsList()));
            UsageReport.Builder report = UsageReport.newBuilder().setQueryId(query.getId()).addAllTasks(tasks)
                    .putAllProxies(proxies.read(query.getProxyTaskIdsList()));
            if (query.getMachine()) {
                machine.measure().ifPresent(report::setMachine);
            }
            send(report.build());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException cancelled) {
            LOG.debug("usage: the call ended during a measurement", cancelled);
        }
    }

    private synchronized void send(UsageReport report) {
        Objects.requireNonNull(requests()).onNext(report);
    }

    @Override
    protected void ended(Status why) {
        LOG.debug("usage: the stream from the leader has ended: {}", why);
    }
}
