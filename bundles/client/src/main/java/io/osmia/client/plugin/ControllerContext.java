package io.osmia.client.plugin;

import io.osmia.api.notification.Problem;
import io.osmia.client.OsmiaClient;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/** What one run of a {@link Controller} works with. Thread-safe. */
@ProviderType
public interface ControllerContext {

    /** {@return a client with the rights of an operator; audit records show the controller's name and the way {@code plugin}} */
    OsmiaClient client();

    /**
     * Replaces the controller's problems in the list of the cluster: new ones begin, and missing ones end. Never blocks. Report once
     * in each run, also an empty list, because that ends the problems of the run before. Only the first 1,000 count.
     */
    void report(Collection<Problem> problems);

    /**
     * Reads a stack and compares it with the cluster; writes nothing. The plan's calls fail when those of {@link #client} do. While the
     * registry of a new image gives no answer, this call fails with the status {@code UNAVAILABLE}. For an unattended request
     * it also does while neither the registry nor a node has the image.
     */
    default StackPlan plan(StackRequest request) {
        throw new UnsupportedOperationException("only a controller that a node runs can deploy stacks");
    }

    /**
     * Identifies what the files of a request ask for, whatever runs now. Variables and mounted files count; comments, the order of keys
     * and unused files do not. It can confirm a guessed password, so keep it from viewers.
     *
     * @return empty if the files have a mistake, which {@link #plan} names
     */
    default Optional<String> checksum(StackRequest request) {
        throw new UnsupportedOperationException("only a controller that a node runs can read stacks");
    }

    /**
     * Reads variables in the syntax of Compose's {@code .env}. Warnings and errors name a line, and quote nothing of the text.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    default Map<String, String> variables(String text, Consumer<String> warnings) {
        throw new UnsupportedOperationException("only a controller that a node runs can read variables");
    }

    /** {@return the data of the secret with this name as text; empty if it does not exist, or has a driver} */
    default Optional<String> secret(String name) {
        throw new UnsupportedOperationException("only a controller that a node runs can read secrets");
    }

    /**
     * As {@link #secret}, for a file that a person has written: UTF-8, or UTF-16 or UTF-32 with a byte order mark.
     *
     * @param warnings is not called
     * @return the lines, joined by LF
     * @throws IllegalArgumentException for other data. The message has the line and how to convert the data, but neither their content
     *     nor the name of the secret.
     */
    default Optional<String> secretText(String name, Consumer<String> warnings) {
        return secret(name);
    }
}
