package io.osmia.store;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Resource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The stored teams: resources of an extension, which managers of every version can store. */
public final class Teams {

    public static final String KIND = "osmia.team";
    /** The custom index of the resources, with an entry for each pattern of stacks. */
    private static final String STACKS = KIND + ".stacks";

    private Teams() {}

    /** Ordered by name. */
    public static List<Team> all(View view) {
        return find(view, By.namePrefix(KIND + ".")).toList();
    }

    public static Optional<Team> named(View view, String name) {
        return find(view, byName(name)).filter(team -> team.getName().equals(name)).findFirst();
    }

    /** The owner of a stack. The cost does not depend on the number of teams. */
    public static Optional<Team> owning(View view, String stack) {
        Stream<String> prefixes =
                IntStream.rangeClosed(1, Math.min(stack.length(), 64)).mapToObj(end -> stack.substring(0, end) + "*");
        return Stream.concat(Stream.of(stack), prefixes).flatMap(pattern -> find(view, new By.Custom(STACKS, pattern)))
                .findFirst();
    }

    /** Selects the services, networks, secrets, configs or volumes of a team. */
    public static By objectsOf(Team team) {
        return By.or(team.getStacksList().stream().<By>map(By.Stack::new).toList());
    }

    /** The names of the networks, secrets or configs outside of its stacks that a team may use. */
    public static List<String> shared(Team team, Table<?> table) {
        if (table.equals(Table.NETWORKS)) {
            return team.getNetworksList();
        }
        return table.equals(Table.SECRETS) ? team.getSecretsList()
                : table.equals(Table.CONFIGS) ? team.getConfigsList() : List.of();
    }

    /** Selects the resource of a team. */
    public static By byName(String name) {
        return By.name(KIND + "." + name);
    }

    /** The stored form, without id and meta. */
    public static Resource.Builder resource(Team team) {
        Annotations.Builder annotations = Annotations.newBuilder().setName(KIND + "." + team.getName());
        team.getStacksList().forEach(pattern -> annotations.addIndicesBuilder().setKey(STACKS).setVal(pattern));
        return Resource.newBuilder().setKind(KIND).setAnnotations(annotations).setPayload(Any.pack(team));
    }

    private static Stream<Team> find(View view, By by) {
        return view.find(Table.RESOURCES, by).stream().filter(resource -> resource.getKind().equals(KIND))
                .flatMap(Teams::read);
    }

    private static Stream<Team> read(Resource resource) {
        try {
            return Stream.of(resource.getPayload().unpack(Team.class));
        } catch (InvalidProtocolBufferException other) {
            return Stream.empty();
        }
    }
}
