package io.osmia.agent.internal.hosting;

import io.osmia.api.executor.ExecutorException;

/** A task has to wait, because another container writes its data (rule 4.9.7). */
public final class OtherWriterException extends ExecutorException {
    private static final long serialVersionUID = 1L;

    OtherWriterException(String message) {
        super(message, true);
    }
}
