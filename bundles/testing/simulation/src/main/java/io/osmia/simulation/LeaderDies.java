package io.osmia.simulation;

import java.io.Serial;

/** The manager that leads ends here and now. An error, since nothing may catch it that goes on afterwards. */
final class LeaderDies extends Error {

    @Serial
    private static final long serialVersionUID = 1L;

    LeaderDies(String when) {
        super(when, null, false, false);
    }
}
