package io.osmia.templates;

import java.io.Serial;

/** A template cannot be parsed or expanded. The message contains no values of the template's data. */
public final class TemplateException extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String message;
    private final String bare;

    private TemplateException(String message, String bare) {
        super(message);
        this.message = message;
        this.bare = bare;
    }

    /**
     * @param reason with line and column in the text of the template, but no part of it
     * @param subject the part of the template that is wrong; empty when the reason says it
     */
    static TemplateException of(String reason, String subject) {
        return new TemplateException(reason + (subject.isEmpty() ? "" : ": " + subject), reason);
    }

    /** A copy whose message names the field that contains the template. */
    TemplateException in(String field) {
        return new TemplateException(field + ": " + message, field + ": " + bare);
    }

    @Override
    public String getMessage() {
        return message;
    }

    /** The message without any part of the template, for templates that are secrets themselves. */
    public String withoutText() {
        return bare;
    }
}
