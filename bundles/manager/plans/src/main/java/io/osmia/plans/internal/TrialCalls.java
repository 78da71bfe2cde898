package io.osmia.plans.internal;

import com.google.protobuf.Message;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.control.admission.Policies;
import io.osmia.control.calls.Admission;
import io.osmia.control.calls.ConfigCalls;
import io.osmia.control.calls.NetworkCalls;
import io.osmia.control.calls.SecretCalls;
import io.osmia.control.calls.ServiceCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.scheduler.PlacementRules;
import io.osmia.secrets.SecretDrivers;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;
import io.osmia.wire.swarmkit.Service;

/**
 * Runs the requests of a trial through the same code as the calls of the Control service.
 *
 * @param fork a copy of the store that only this trial uses
 */
public record TrialCalls(StoreAccess fork, PlacementRules placement, SecretDrivers drivers, Policies policies) {

    /** A refusal is a response, and the trial goes on. */
    public TrialResponse run(TrialRequest request) {
        TrialResponse.Builder response = TrialResponse.newBuilder();
        try {
            response.setId(apply(request, new Admission(policies, false, response::addFindings)));
        } catch (RefusedException refused) {
            response.setRefusal(String.valueOf(refused.getMessage()))
                    .setRefusalCode(refused.refusal().reason().code().name());
        } catch (StoreException refused) {
            response.setRefusal(String.valueOf(refused.getMessage())).setRefusalCode(refused.code().name());
        }
        return response.build();
    }

    private String apply(TrialRequest request, Admission admission) {
        return switch (request.getChangeCase()) {
            case CREATE_NETWORK ->
                new NetworkCalls(fork, admission).create(request.getCreateNetwork()).getNetwork().getId();
            case CREATE_CONFIG -> new ConfigCalls(fork).create(request.getCreateConfig()).getConfig().getId();
            case CREATE_SECRET -> new SecretCalls(fork).create(request.getCreateSecret(), drivers).getSecret().getId();
            case UPDATE_SECRET -> new SecretCalls(fork).update(request.getUpdateSecret()).getSecret().getId();
            case CREATE_SERVICE ->
                new ServiceCalls(fork, placement, admission).create(request.getCreateService()).getService().getId();
            case UPDATE_CONFIG -> new ConfigCalls(fork).update(request.getUpdateConfig()).getConfig().getId();
            case UPDATE_SERVICE -> withoutOldPorts(
                    new ServiceCalls(fork, placement, admission).update(request.getUpdateService()).getService());
            case REMOVE_NETWORK -> noId(new NetworkCalls(fork).remove(request.getRemoveNetwork()));
            case REMOVE_SECRET -> noId(new SecretCalls(fork).remove(request.getRemoveSecret()));
            case REMOVE_CONFIG -> noId(new ConfigCalls(fork).remove(request.getRemoveConfig()));
            case REMOVE_SERVICE -> noId(new ServiceCalls(fork, placement).remove(request.getRemoveService()));
            case CHANGE_NOT_SET -> throw Refusal.notYet("this kind of change in a trial").exception();
        };
    }

    /** No allocator runs on the fork to release the ports that the service has given up. */
    private String withoutOldPorts(Service service) {
        return fork.write(tx -> tx.update(Table.SERVICES, service.toBuilder().clearEndpoint().build())).getId();
    }

    private static String noId(Message unusedResponse) {
        return "";
    }
}
