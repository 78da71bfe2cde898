package io.osmia.localvolumes.internal;

import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.stream.Stream;

/** Has Redis write its data before a pause, as it does when it stops. */
final class RedisSave {

    static final String FAILED = "Redis has its newest data only in memory, and redis-cli could not make it save them;"
            + " set REDISCLI_AUTH if it needs a password, or set a backup command";

    /** A Redis without save points is a cache, which would load a snapshot at its next start. A save that is under way may be old. */
    private static final String SCRIPT = """
            for cli in redis-cli valkey-cli keydb-cli; do command -v $cli && break; done
            password=${REDISCLI_AUTH:-${OSMIA_PASSWORD:-$REDIS_PASSWORD}}
            [ -z "$password" ] || export REDISCLI_AUTH="$password"
            ask() { $cli -p "$OSMIA_PORT" "$@"; }
            settle() { while ask info persistence | grep -q rdb_bgsave_in_progress:1; do sleep 0.1 || sleep 1; done; }
            [ "$(ask config get save)" != save ] || exit 0
            settle
            ask bgsave | grep -q 'Background sav' || exit 1
            settle
            ask info persistence | grep -q rdb_last_bgsave_status:ok
            """;

    private RedisSave() {}

    /** The password is passed as a variable, since the events of an engine have the command. */
    static VolumeOrder.Builder order(Task task, String port) {
        ContainerSpec container = task.getSpec().getContainer();
        List<String> words =
                Stream.concat(container.getCommandList().stream(), container.getArgsList().stream()).toList();
        int option = words.lastIndexOf("--requirepass");
        return VolumeNodes.order(Action.EXEC, "", task.getStatus().getContainer().getContainerId(), SCRIPT)
                .putEnvironment("OSMIA_PORT", port)
                .putEnvironment("OSMIA_PASSWORD",
                        option >= 0 && option + 1 < words.size() ? words.get(option + 1) : "");
    }
}
