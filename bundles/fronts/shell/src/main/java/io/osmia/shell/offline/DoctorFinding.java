package io.osmia.shell.offline;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import java.util.List;

/**
 * One element of the output of {@code osmia node doctor --format json}.
 *
 * @param optional whether the node works all the same, at most without the tasks that need the feature
 * @param closedToNodes whether it is a port that other nodes need, and that the firewall refuses
 */
public record DoctorFinding(String subject, String text, String remedy, boolean optional, boolean closedToNodes) {

    public static String json(List<DoctorFinding> findings) {
        return new GsonBuilder().disableHtmlEscaping().setPrettyPrinting().create().toJson(findings);
    }

    /** @throws JsonParseException if the text is no such list */
    public static List<DoctorFinding> parse(String json) {
        if (!(new Gson().fromJson(json, DoctorFinding[].class) instanceof DoctorFinding[] findings)) {
            throw new JsonParseException("there is no output");
        }
        return List.of(findings);
    }
}
