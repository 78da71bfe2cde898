package io.osmia.control.admission;

import com.google.protobuf.Message;
import io.osmia.api.admission.ClusterView;
import io.osmia.api.admission.TeamFacts;
import io.osmia.model.Ownership;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.wire.osmia.Team;
import io.osmia.wire.swarmkit.Annotations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Answers the questions of policies from one state, and remembers the answers. Thread-safe. */
public final class ClusterReads implements ClusterView {

    private final View view;
    private final String subjectId;

    /** For each question, whether another state has the same answer. */
    private final Map<Object, Predicate<View>> answers = new ConcurrentHashMap<>();

    /** @param subjectId the id of the reviewed object */
    public ClusterReads(View view, String subjectId) {
        this.view = view;
        this.subjectId = subjectId;
    }

    public View view() {
        return view;
    }

    public boolean holdIn(View later) {
        return answers.values().stream().allMatch(same -> same.test(later));
    }

    /** The stored form of the reviewed object. If a later state lacks it, the write fails by itself. */
    public <T extends Message> Optional<T> subject(Table<T> table) {
        T stored = view.get(table, subjectId);
        answers.put(table, later -> !(later.get(table, subjectId) instanceof T present)
                || (stored != null && table.meta(present).getVersion().equals(table.meta(stored).getVersion())));
        return Optional.ofNullable(stored);
    }

    @Override
    public List<OtherService> servicesWithLabel(String keyPrefix) {
        return others(new By.LabelPrefix(keyPrefix));
    }

    @Override
    public List<OtherService> servicesWithPort(int published) {
        return others(new By.PublishedPort(published));
    }

    private List<OtherService> others(By by) {
        List<Annotations> found = find(view, by);
        answers.put(by, later -> find(later, by).equals(found));
        return found.stream().map(
                other -> new OtherService(other.getName(), ReviewedObjects.team(view, other), other.getLabelsMap()))
                .toList();
    }

    private List<Annotations> find(View state, By by) {
        return state.find(Table.SERVICES, by).stream().filter(service -> !service.getId().equals(subjectId))
                .map(service -> service.getSpec().getAnnotations()).distinct().toList();
    }

    @Override
    public Optional<TeamFacts> team(String name) {
        return Teams.named(view, name).map(ClusterReads::facts);
    }

    @Override
    public List<TeamFacts> teams() {
        return Teams.all(view).stream().map(ClusterReads::facts).toList();
    }

    private static TeamFacts facts(Team team) {
        return new TeamFacts(team.getName(), team.getStacksList().stream().map(Ownership::namePrefix).toList(),
                team.getHostsList(), team.getFoldersList(),
                team.getPortsList().stream().map(range -> new TeamFacts.PortRange(range.getFirst(), range.getLast()))
                        .toList(),
                team.getNetworksList());
    }
}
