package io.osmia.shell.internal.command;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;

/** Applies an action to several objects. A refusal does not stop the others; an unreachable node does. */
public final class EachOf {

    /** The action, which gets the name or id of one object. */
    @FunctionalInterface
    public interface Act {
        void on(String given);
    }

    private EachOf() {}

    /** Fails at the end if any action failed, with all their messages. */
    public static void these(List<String> given, Act act) {
        List<String> refusals = new ArrayList<>();
        for (String word : given) {
            try {
                act.on(word);
            } catch (Failure refused) {
                refusals.add(refused.getMessage());
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.UNAVAILABLE
                        || e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                    throw e;
                }
                refusals.add(Failure.of(e).getMessage());
            }
        }
        if (!refusals.isEmpty()) {
            throw Failure.refused(String.join("; ", refusals));
        }
    }
}
