package io.osmia.client.text;

import io.osmia.wire.swarmkit.Privileges;
import java.util.List;

/** Parses the values of Docker's {@code --security-opt}. */
public final class SecurityOptions {

    private SecurityOptions() {}

    /** @throws IllegalArgumentException with a message for the user */
    public static Privileges parse(List<String> options) {
        Privileges.Builder privileges = Privileges.newBuilder();
        for (String option : options) {
            // Docker accepts a colon in place of the first equals sign.
            switch (String.join(" ", option.split("[=:]", 2))) {
                case "no-new-privileges", "no-new-privileges true" -> privileges.setNoNewPrivileges(true);
                case "no-new-privileges false" -> privileges.setNoNewPrivileges(false);
                case "apparmor unconfined" ->
                    privileges.getApparmorBuilder().setMode(Privileges.AppArmorOpts.AppArmorMode.DISABLED);
                case "seccomp unconfined" ->
                    privileges.getSeccompBuilder().setMode(Privileges.SeccompOpts.SeccompMode.UNCONFINED);
                case "label disable" -> privileges.getSelinuxContextBuilder().setDisable(true);
                default -> label(privileges.getSelinuxContextBuilder(), option);
            }
        }
        return privileges.build();
    }

    private static void label(Privileges.SELinuxContext.Builder context, String option) {
        String[] parts = option.split("[=:]", 3);
        switch (parts.length == 3 && parts[0].equals("label") ? parts[1] : "") {
            case "user" -> context.setUser(parts[2]);
            case "role" -> context.setRole(parts[2]);
            case "type" -> context.setType(parts[2]);
            case "level" -> context.setLevel(parts[2]);
            default -> throw new IllegalArgumentException("unknown security option '" + option
                    + "'; use no-new-privileges,"
                    + " apparmor=unconfined, seccomp=unconfined, label=disable, or label=user:NAME (also role, type, level)");
        }
    }
}
