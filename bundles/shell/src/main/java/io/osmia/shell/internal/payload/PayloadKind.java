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

/** One of the two kinds of payloads, which differ in their messages and in whether the payload is ever shown. */
interface PayloadKind<T extends Message> {

    String id(T object);

    Meta meta(T object);

    Annotations annotations(T object);

    T find(NodeConnection session, String given);

    List<T> list(NodeConnection session);

    /**
     * Returns the new id.
     *
     * @param templating the type of template that the data are; empty when they are none
     */
    String create(NodeConnection session, Annotations annotations, ByteString data, Optional<Driver> templating);

    /** Writes other annotations over those of the object as it was read. */
    void update(NodeConnection session, T object, Annotations annotations);

    void remove(NodeConnection session, String id);

    /** What the list has beyond id, name and age. */
    List<String> extraColumns();

    List<String> extraCells(T object);

    /** What the summary has beyond those and the labels. */
    void describe(T object, Summary summary);

    /** What may be shown of the payload to someone at a terminal; empty for nothing. */
    String text(T object);
}
