package io.osmia.embed;

import com.google.protobuf.Message;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import io.osmia.wire.swarmkit.Version;
import java.security.CodeSource;
import java.util.List;

/**
 * Refuses versions of netty and protobuf with which no node can work. Without this check, single components would fail, and the
 * start would run into its time limit.
 */
final class LibraryCheck {

    private static final String REMEDY = "; use a newer version or remove it, see the page Embedding of the manual";

    private LibraryCheck() {}

    /** @throws NodeException with the name of the jar */
    static void run() {
        for (Class<?> type : List.of(Future.class, Channel.class)) {
            String version = String.valueOf(type.getPackage().getImplementationVersion());
            if (version.startsWith("4.0.") || version.startsWith("4.1.")) {
                throw new NodeException("a node needs netty 4.2, and the class path has " + jar(type) + REMEDY);
            }
        }
        try {
            Version.getDescriptor();
        } catch (LinkageError e) {
            // Generated classes check the version of the library when they are initialized.
            throw new NodeException("the messages of a node do not work with " + jar(Message.class) + REMEDY, e);
        }
    }

    private static Object jar(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? type.getPackageName() : source.getLocation().getPath();
    }
}
