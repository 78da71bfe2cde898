package io.osmia.store;

import io.osmia.roles.loops.Ticker;
import io.osmia.wire.RefusalCode;
import java.io.Serial;

/**
 * The store has refused a transaction, and nothing of it was stored. The exception is {@link Reason#OUTCOME_UNKNOWN}:
 * then the store cannot tell whether it will be committed.
 */
public class StoreException extends RuntimeException implements Ticker.Temporary {

    @Serial
    private static final long serialVersionUID = 1L;

    /** The reason; the texts are those of rules 1.2.3, 1.2.4 and 8.6. */
    public enum Reason {
        EXISTS("object already exists"),
        NOT_EXIST("object does not exist"),
        NAME_CONFLICT("name conflicts with an existing object"),
        OUT_OF_SEQUENCE("update out of sequence"),
        EXTENSION_IMMUTABLE("extensions are immutable"),
        EXTENSION_IN_USE("cannot delete extension because objects of this type exist in the data store"),
        NO_KIND("no object kind of this name is registered"),
        TOO_LARGE("raft: raft message is too large and can't be sent"),
        /** A limit of {@link StoreLimits} is exceeded; the message names the limit and what to do. */
        FULL("the request exceeds a limit of the cluster"),
        LOST_LEADERSHIP("raft: failed to process the request: node lost leader status"),
        /**
         * The transaction is in the log, and the next leader may still commit it: check the state before trying again.
         */
        OUTCOME_UNKNOWN(LOST_LEADERSHIP.text
                + " (outcome unknown: the next leader may still commit it; look before trying again)"),
        NO_SPACE("the disk of the manager's state directory is full; free some space, then try again"),
        STOPPED("the store is stopped");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }

        /**
         * Whether the refusal is due to the state of this node and not to the change, so that trying again later may
         * succeed.
         */
        public boolean passes() {
            return this == LOST_LEADERSHIP || this == OUTCOME_UNKNOWN || this == NO_SPACE || this == STOPPED;
        }
    }

    private final Reason reason;

    public StoreException(Reason reason) {
        super(reason.text());
        this.reason = reason;
    }

    /**
     * @param message a more specific text; it must contain the text of the reason
     */
    public StoreException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** The code for clients. */
    public RefusalCode code() {
        return switch (reason) {
            case NAME_CONFLICT, EXISTS -> RefusalCode.NAME_TAKEN;
            case OUT_OF_SEQUENCE -> RefusalCode.STALE_VERSION;
            case LOST_LEADERSHIP -> RefusalCode.LEADER_CHANGED;
            case OUTCOME_UNKNOWN -> RefusalCode.OUTCOME_UNKNOWN;
            case STOPPED -> RefusalCode.STORE_STOPPED;
            case TOO_LARGE -> RefusalCode.MANAGERS_FAILED;
            default -> RefusalCode.OTHER;
        };
    }

    @Override
    public boolean isTemporary() {
        return reason.passes();
    }

    public Reason reason() {
        return reason;
    }
}
