package io.osmia.dispatcher.internal.logs;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code Logs} on the leader: the broker's side of the clients. */
@Component(service = BindableService.class)
public final class LogsComponent implements BindableService {

    private final LogBrokerComponent broker;

    @Activate
    public LogsComponent(@Reference LogBrokerComponent broker) {
        this.broker = broker;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return broker.logs().bindService();
    }
}
