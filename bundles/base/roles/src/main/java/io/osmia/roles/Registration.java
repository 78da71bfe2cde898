package io.osmia.roles;

/** Removes something that was registered. Closing it again has no effect. */
@FunctionalInterface
public interface Registration extends AutoCloseable {

    @Override
    void close();
}
