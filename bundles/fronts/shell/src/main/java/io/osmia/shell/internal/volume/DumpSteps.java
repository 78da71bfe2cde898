package io.osmia.shell.internal.volume;

import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.text.QuotedWords;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands that load the dump of a backup whose files are not consistent. None of them changes the service.
 *
 * @param saved the spec of the service that has made the backup
 * @param source its slot
 * @param target a task of the restored slot
 */
record DumpSteps(ServiceSpec saved, String source, Task target, String targetName, String backupId) {

    private static final String POSTGRES =
            "until pg_isready -qh 127.0.0.1; do sleep 1; done; psql -qh 127.0.0.1 -U \"${POSTGRES_USER:-postgres}\" postgres";

    /** The image's health check logs in with a password of the new folder, which the dump would replace. */
    private static final String MARIADB =
            "export MYSQL_PWD=\"${MARIADB_ROOT_PASSWORD:-$(cat $MARIADB_ROOT_PASSWORD_FILE)}\";"
                    + " until mariadb -h 127.0.0.1 -e \"do 1\" </dev/null; do sleep 1; done;"
                    + " check=$(mariadb-dump -t --replace -w \"User=\\\"healthcheck\\\"\" mysql global_priv);"
                    + " { cat; printf \"use mysql;\\n%s\\nflush privileges;\" \"$check\"; } | mariadb";

    List<String> lines() {
        String command = ServiceSettings.BACKUP_COMMAND.of(saved);
        String start = "osmia service start " + targetName;
        if (command.isBlank()) {
            return List.of("To use the files as they are:", "  " + start, "Or restore an earlier backup with --from.");
        }
        List<Mount> innermostFirst = NamedVolumes.mounts(target, true).stream()
                .sorted(Comparator.comparingInt(mount -> -mount.getTarget().length())).toList();
        for (Mount mount : innermostFirst) {
            Matcher dump = Pattern
                    .compile("(?<![\\w./])" + Pattern.quote(NamedVolumes.normalized(mount.getTarget()))
                            + "/[^\\s'\";|&)]+")
                    .matcher(command);
            if (!mount.getReadonly() && dump.find()) {
                return List.of("Stop its clients, and load the dump into an empty volume:",
                        "  osmia volume restore --overwrite --empty "
                                + QuotedWords.quote(NamedVolumes.normalized(mount.getSource())) + " " + targetName,
                        "  osmia volume cat --from " + backupId + " " + source + " " + QuotedWords.quote(dump.group())
                                + (dump.group().endsWith(".gz") ? " | gunzip" : "")
                                + " | osmia task exec -i " + targetName + " sh -c "
                                + QuotedWords.quote(loader(command)),
                        "To use the files as they are instead:", "  " + start);
            }
        }
        return List.of("If its program reads the dump when it starts, as Redis does:", "  " + start,
                "Otherwise stop its clients, and load the dump into an empty volume:",
                "  osmia volume restore --overwrite --empty VOLUME " + targetName,
                "  osmia volume cat --from " + backupId + " " + source + " DUMP | osmia task exec -i " + targetName
                        + " sh -c " + QuotedWords.quote(loader(command)));
    }

    private static String loader(String command) {
        if (command.contains("pg_dumpall")) {
            return POSTGRES;
        }
        return command.contains("mariadb-dump") ? MARIADB : "COMMAND THAT LOADS THE DUMP FROM ITS INPUT";
    }
}
