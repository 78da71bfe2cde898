package io.osmia.shell.internal.command;

import io.osmia.wire.ClientRole;
import io.osmia.wire.MethodRoles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A name in the tree of commands: a group of further entries, or a command that is built on demand.
 *
 * @param description the summary in the help; empty if the command's annotation has it
 * @param footer a line below the help of a group; may be empty
 * @param builder makes the command; not used for groups
 * @param children the entries of a group; empty for commands
 * @param method see {@link #calling}; empty for a command that calls nothing, null for a command that only the command line has
 */
public record Entry(
        String name,
        List<String> aliases,
        String description,
        String footer,
        Function<NodeConnection, Object> builder,
        List<Entry> children,
        @Nullable String method) {

    private static final Map<String, String> DOCKER_ALIASES = Map.of("ls", "list", "rm", "remove");

    public Entry {
        aliases = List.copyOf(aliases);
        children = List.copyOf(children);
    }

    public static Entry command(String name, Function<NodeConnection, Object> builder, String... aliases) {
        return new Entry(name, List.of(aliases), "", "", builder, List.of(), null);
    }

    /** A command whose class serves several kinds of objects, and so has no description in its annotation. */
    public static Entry described(
            String name, String description, Function<NodeConnection, Object> builder, String... aliases) {
        return new Entry(name, List.of(aliases), description, "", builder, List.of(), null);
    }

    /** Each {@code ls} and {@code rm} among the children gets Docker's alias, unless another child has that name. */
    public static Entry group(String name, String description, List<Entry> children, String... aliases) {
        List<Entry> aliased = new ArrayList<>();
        for (Entry child : children) {
            aliased.add(child.withDockerAlias(children));
        }
        return new Entry(name, List.of(aliases), description, "", session -> session, aliased, null);
    }

    private Entry withDockerAlias(List<Entry> siblings) {
        String alias = DOCKER_ALIASES.get(name);
        if (alias == null || siblings.stream().anyMatch(sibling -> sibling.isIn(Set.of(alias)))) {
            return this;
        }
        List<String> more = new ArrayList<>(aliases);
        more.add(alias);
        return new Entry(name, more, description, footer, builder, children, method);
    }

    public Entry withFooter(String line) {
        return new Entry(name, aliases, description, line, builder, children, method);
    }

    /** A group with a further command, of another package. */
    public Entry with(Entry child) {
        List<Entry> more = Stream.concat(children.stream(), Stream.of(child)).toList();
        return new Entry(name, aliases, description, footer, builder, more, method);
    }

    /**
     * Offers the command in the shells of a node, to the roles that may call this method. The listener authorizes every call; the
     * shell checks beforehand as well, so that a viewer cannot make a command open files of the node.
     *
     * @param mainMethod the method that the command exists to call, without its package: {@code Control/CreateService}
     */
    public Entry calling(String mainMethod) {
        return new Entry(name, aliases, description, footer, builder, children, mainMethod);
    }

    /** Offers the command in the shells of a node, to all roles. It must call no method and open no file. */
    public Entry callingNothing() {
        return calling("");
    }

    /** The lowest role that may run the command in a shell of the node; null if only the command line has it. */
    public @Nullable ClientRole role() {
        if (isGroup() || "".equals(method)) {
            return ClientRole.VIEWER;
        }
        if (method == null) {
            return null;
        }
        MethodRoles roles = MethodRoles.of("docker.swarmkit.v1." + method)
                .or(() -> MethodRoles.of("osmia.v1." + method))
                .orElseThrow(
                        () -> new IllegalStateException("command " + name + " names the unknown method " + method));
        return roles.allows(ClientRole.VIEWER) ? ClientRole.VIEWER : ClientRole.OPERATOR;
    }

    public boolean isGroup() {
        return !children.isEmpty();
    }

    public boolean isIn(Set<String> words) {
        return words.contains(name) || aliases.stream().anyMatch(words::contains);
    }

    public boolean hasChildIn(Set<String> words) {
        return children.stream().anyMatch(child -> child.isIn(words));
    }

    public Object build(NodeConnection session) {
        return builder.apply(session);
    }
}
