package io.osmia.addon.baseline;

import io.osmia.api.admission.AdmissionRequest;
import io.osmia.api.admission.ClusterView;
import io.osmia.api.admission.ClusterView.OtherService;
import io.osmia.api.admission.Finding;
import io.osmia.api.admission.Requester;
import io.osmia.api.admission.ReviewedObject;
import io.osmia.api.admission.TeamFacts;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One request, with the settings that hold for it and the refusals so far. */
final class Review {

    /** Far below the leader's limit, so that no spec can have this policy disabled. */
    private static final int MOST_FINDINGS = 50;

    private static final int LONGEST_PROBLEM = 230;

    private static final Pattern OWN_NAME = Pattern.compile("\\{\\{ *+\\.(Service|Task)\\.Name *+}}");
    private static final Pattern PLAIN_FIELD =
            Pattern.compile("\\{\\{ *+\\.(Task\\.Slot|Node\\.Hostname|(Service|Task|Node)\\.ID) *+}}");

    private final BaselinePolicy.Config config;
    private final AdmissionRequest request;
    private final TeamFacts team;
    private final Set<Finding> findings = new LinkedHashSet<>();

    Review(BaselinePolicy.Config config, AdmissionRequest request) {
        this.config = config;
        this.request = request;
        String name = request.after().team();
        team = request.cluster().team(name).orElse(new TeamFacts(name, List.of(), List.of(), List.of(), List.of()));
    }

    BaselinePolicy.Config config() {
        return config;
    }

    ReviewedObject object() {
        return request.after();
    }

    /** The object before an update. */
    Optional<ReviewedObject> former() {
        return request.before();
    }

    ClusterView cluster() {
        return request.cluster();
    }

    /** The object's team; one that owns nothing if there is none. */
    TeamFacts team() {
        return team;
    }

    /** Whether a deployer asks, or a team's viewer for a plan. */
    boolean isLimited() {
        return !request.requester().teams().isEmpty() || request.requester().role().equals(Requester.DEPLOYER);
    }

    /** A name with templates. A plus stands for a value that is not known yet, so that it completes no prefix of the team. */
    String expanded(String name) {
        return PLAIN_FIELD.matcher(OWN_NAME.matcher(name).replaceAll(Matcher.quoteReplacement(object().name())))
                .replaceAll("+");
    }

    boolean isForeign(OtherService other) {
        return !other.team().equals(team.name());
    }

    /** The entries of a setting that hold for this object. */
    List<String> entries(String[] setting) {
        return Stream.of(setting).map(entry -> entry.strip().split("@", 2))
                .filter(parts -> !parts[0].isEmpty() && (parts.length == 1 || parts[1].equals(holder())))
                .map(parts -> parts[0]).toList();
    }

    private String holder() {
        return team.name().isEmpty() ? object().name() : team.name();
    }

    /** A refusal that an operator lifts by turning its rule off. */
    void refuse(String rule, String problem, String... key) {
        refuseUnless(setting("allow", rule), rule, problem, key);
    }

    /** @param remedy how an operator allows it; from {@link #setting} or {@link #teamFlag} */
    void refuseUnless(String remedy, String rule, String problem, String... key) {
        if (findings.size() < MOST_FINDINGS && !entries(config.allow()).contains(rule)) {
            String shown = problem.length() > LONGEST_PROBLEM ? problem.substring(0, LONGEST_PROBLEM) + "..." : problem;
            findings.add(Finding.refusal(rule, shown + "; an operator can allow it with '" + remedy + "'").at(key));
        }
    }

    /** The dots stand for the present entries, which may name other teams. */
    String setting(String key, String entry) {
        return "osmia plugin set " + BaselinePolicy.NAME + " " + key + "=...," + entry + "@" + holder();
    }

    String teamFlag(String flag) {
        return "osmia team update " + team.name() + " " + flag;
    }

    List<Finding> findings() {
        return List.copyOf(findings);
    }
}
