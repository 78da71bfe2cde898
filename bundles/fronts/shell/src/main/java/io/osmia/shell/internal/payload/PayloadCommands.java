package io.osmia.shell.internal.payload;

import io.osmia.client.trial.PayloadKind;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.NodeConnection;
import java.util.List;
import java.util.function.BiFunction;

/** {@code osmia secret} and {@code osmia config} (rule 10.4.4): the same commands over two kinds of objects. */
public final class PayloadCommands {

    public static final Entry SECRETS =
            group("secret", "secrets", "without its content, which is never shown", PayloadKind.SECRET,
                    SecretCreate::new);
    public static final Entry CONFIGS =
            group("config", "configs", "and its content", PayloadKind.CONFIG, PayloadCreate::new);

    private PayloadCommands() {}

    private static Entry group(
            String one,
            String many,
            String shown,
            PayloadKind kind,
            BiFunction<NodeConnection, PayloadKind, PayloadCreate> create) {
        String type = Character.toUpperCase(one.charAt(0)) + one.substring(1);
        return Entry.group(one, "Manage " + many + " for services.", List.of(
                Entry.described("create", "Create a " + one + " and print its id.",
                        session -> create.apply(session, kind)).calling("Control/Create" + type),
                Entry.described("ls", "List " + many + ", the newest first.",
                        session -> new PayloadLs(session, kind)).calling("Control/List" + type + "s"),
                Entry.described("inspect", "Show details of a " + one + ", " + shown + ".",
                        session -> new PayloadInspect(session, kind)).calling("Control/Get" + type),
                Entry.described("update", "Change the labels of a " + one + " and print its id.",
                        session -> new PayloadUpdate(session, kind)).calling("Control/Update" + type),
                Entry.described("rm", "Remove " + many + " that no service uses.",
                        session -> new PayloadRm(session, kind)).calling("Control/Remove" + type)));
    }
}
