package io.osmia.executor.process.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The users that tasks may run as.
 *
 * @param own the node's own user
 * @param root whether the node runs as root
 * @param allowed users that tasks may request; {@code *} for all
 */
record HostUsers(String own, boolean root, Set<String> allowed) {

    /**
     * Numeric ids of a user.
     *
     * @param uid user
     * @param gid group
     * @param groups supplementary groups
     */
    record Ids(long uid, long gid, List<Long> groups) {
        static final Ids ROOT = new Ids(0, 0, List.of());
    }

    /** Looks up the ids of the requested user and of the additional groups. */
    Ids ids(String user, List<String> groups) throws ExecutorException, InterruptedException {
        List<Long> numbers = new ArrayList<>();
        for (String group : groups) {
            numbers.add(group.matches("[0-9]{1,9}") ? Long.parseLong(group) : group(group));
        }
        if (user.isEmpty() || user.equals(own)) {
            return new Ids(0, 0, numbers);
        }
        String name = allowed(user);
        boolean numeric = name.matches("[0-9]{1,9}");
        long uid = numeric ? Long.parseLong(name) : Long.parseLong(id("-u", name));
        String group = user.contains(":") ? user.substring(user.indexOf(':') + 1) : "";
        long gid = group.isEmpty()
                ? (numeric ? 0 : Long.parseLong(id("-g", name)))
                : group.matches("[0-9]{1,9}") ? Long.parseLong(group) : group(group);
        if (!numeric) {
            for (String each : id("-G", name).split(" ")) {
                numbers.add(Long.parseLong(each));
            }
        }
        return new Ids(uid, gid, numbers);
    }

    private static long group(String name) throws ExecutorException, InterruptedException {
        try {
            return Long.parseLong(lookup(name, "getent", "group", "--", name).split(":")[2]);
        } catch (ArrayIndexOutOfBoundsException | NumberFormatException e) {
            throw ProcessSpec.refused("group '" + name + "' cannot be looked up");
        }
    }

    /** Refuses a user that the settings do not allow, without looking it up. */
    void check(String user) throws ExecutorException {
        if (!user.isEmpty() && !user.equals(own)) {
            allowed(user);
        }
    }

    private String allowed(String user) throws ExecutorException {
        String name = user.contains(":") ? user.substring(0, user.indexOf(':')) : user;
        if (!allowed.contains("*") && !allowed.contains(name)) {
            throw ProcessSpec.refused("user '" + name + "' is not allowed on this node; add it to the setting 'users'"
                    + " of plugin process");
        }
        if (!root) {
            throw ProcessSpec.refused("user '" + name + "' needs a node that runs as root");
        }
        return name;
    }

    /**
     * The command to put before a program to change the user; empty when the task requests no user or the node's own.
     */
    List<String> become(String user) throws ExecutorException, InterruptedException {
        if (user.isEmpty() || user.equals(own)) {
            return List.of();
        }
        String name = allowed(user);
        String uid = id("-u", name);
        String group = user.contains(":") ? user.substring(user.indexOf(':') + 1) : id("-g", name);
        List<String> words = new ArrayList<>(List.of("setpriv", "--reuid=" + uid, "--regid=" + group));
        words.add(Character.isDigit(name.charAt(0)) ? "--clear-groups" : "--init-groups");
        words.add("--");
        return words;
    }

    private static String id(String which, String name) throws ExecutorException, InterruptedException {
        return lookup(name, "id", which, "--", name);
    }

    private static String lookup(String name, String... words) throws ExecutorException, InterruptedException {
        try {
            ProgramResult result = Program.of(words).mergeErrors().run(Program.NO_TIME_LIMIT);
            if (result.succeeded()) {
                return result.output().strip();
            }
        } catch (IOException e) {
            throw ProcessSpec.refused("'" + name + "' cannot be looked up: " + e.getMessage());
        }
        throw ProcessSpec.refused("user or group '" + name + "' does not exist on this node");
    }
}
