package io.osmia.shell.internal.payload;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.Summary;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.Meta;
import java.util.List;
import java.util.Optional;

/** The operations that differ between secrets and configs. */
interface PayloadKind<T extends Message> {

    String id(T object);

    Meta meta(T object);

    Annotations annotations(T object);

    T find(NodeConnection session, String given);

    List<T> list(NodeConnection session);

    /**
     * Creates the object, and returns its id.
     *
     * @param templating the template driver; empty if the data is no template
     */
    String create(NodeConnection session, Annotations annotations, ByteString data, Optional<Driver> templating);

    /** Replaces the annotations; fails if the object has changed since it was read. */
    void update(NodeConnection session, T object, Annotations annotations);

    void remove(NodeConnection session, String id);

    /** The columns of the list besides id, name and age. */
    List<String> extraColumns();

    List<String> extraCells(T object);

    /** Adds the lines of the summary that follow id, name, labels and age. */
    void describe(T object, Summary summary);

    /** The payload as text for a terminal; empty if it must not be shown. */
    String text(T object);
}
