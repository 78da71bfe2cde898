package io.osmia.addon.git;

/** A repository or a secret cannot be read. The message is for people, and has no credentials. */
final class GitException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final boolean ofCommit;

    GitException(String message) {
        this(message, false);
    }

    GitException(String message, boolean ofCommit) {
        super(message);
        this.ofCommit = ofCommit;
    }

    /** Whether the commit itself is at fault, so that another attempt would not help. */
    boolean isOfCommit() {
        return ofCommit;
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
