package io.osmia.control.internal.calls;

import io.osmia.control.internal.rules.Refusal;
import io.osmia.control.internal.rules.RefusedException;
import io.osmia.drivers.SecretDrivers;
import io.osmia.scheduler.PlacementRules;
import io.osmia.store.StoreException;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.osmia.TrialResponse;

/**
 * Runs the requests of a trial through the same code as the calls of the Control service.
 *
 * @param fork a copy of the store that only this trial uses
 */
public record TrialCalls(StoreAccess fork, PlacementRules placement, SecretDrivers drivers) {

    /** A refusal is a response, and the trial goes on. */
    public TrialResponse run(TrialRequest request) {
        try {
            return TrialResponse.newBuilder().setId(apply(request)).build();
        } catch (RefusedException | StoreException refused) {
            return TrialResponse.newBuilder().setRefusal(String.valueOf(refused.getMessage())).build();
        }
    }

    private String apply(TrialRequest request) {
        return switch (request.getChangeCase()) {
            case CREATE_NETWORK -> new NetworkCalls(fork).create(request.getCreateNetwork()).getNetwork().getId();
            case CREATE_CONFIG -> new ConfigCalls(fork).create(request.getCreateConfig()).getConfig().getId();
            case CREATE_SECRET -> new SecretCalls(fork).create(request.getCreateSecret(), drivers).getSecret().getId();
            case UPDATE_SECRET -> new SecretCalls(fork).update(request.getUpdateSecret()).getSecret().getId();
            case CREATE_SERVICE ->
                new ServiceCalls(fork, placement).create(request.getCreateService()).getService().getId();
            case UPDATE_SERVICE ->
                new ServiceCalls(fork, placement).update(request.getUpdateService()).getService().getId();
            case CHANGE_NOT_SET -> throw Refusal.notYet("this kind of change in a trial").exception();
        };
    }
}
