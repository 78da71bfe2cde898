package io.osmia.templates;

import java.io.Serial;

/** Ends parsing or expansion because of an error in the template. That is no defect, so it has no stack trace. */
final class Fault extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final int at;
    private final String reason;
    private final String subject;

    /**
     * @param at index in the text of the template
     * @param reason has no part of the template and of its data
     * @param subject a part of the template, never of its data
     */
    Fault(int at, String reason, String subject) {
        super(reason, null, false, false);
        this.at = at;
        this.reason = reason;
        this.subject = subject;
    }

    Fault(int at, String reason) {
        this(at, reason, "");
    }

    int at() {
        return at;
    }

    String reason() {
        return reason;
    }

    String subject() {
        return subject;
    }
}
