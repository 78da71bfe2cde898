package io.osmia.addon.git;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All that the cluster stores about a stack that follows git. Commands write the first three parts; the leader answers the request.
 * A record that 1.3.0 has stored may lack fields, so the constructors fill those in.
 */
public record Followed(Source source, boolean paused, Request request, LastCommit deployment, Outage outage,
        Notes notes,
        Reading reading) {

    static final String KIND = "git.stack";

    public Followed {
        notes = Objects.requireNonNullElse(notes, Notes.NONE);
        reading = Objects.requireNonNullElse(reading, Reading.NONE);
    }

    /** The lines of the last plan that was deployed. */
    record Notes(List<String> warnings, List<String> mounts) {

        static final Notes NONE = new Notes(List.of(), List.of());
    }

    /** The attempts to read a commit that have begun and not ended. A leader that dies leaves its attempt here. */
    record Reading(String commit, int attempts) {

        static final Reading NONE = new Reading("", 0);

        int attemptsAt(String head) {
            return commit.equals(head) ? attempts : 0;
        }
    }

    /** The last {@code git sync}. */
    record Request(String id, boolean plan, boolean allowsOtherData, @Nullable Answer answer) {

        static final Request NONE = new Request("", false, false, Answer.failure(Obstacle.SOURCE, ""));

        boolean isOpen() {
            return answer == null;
        }
    }

    /** Why a commit was not deployed. */
    enum Obstacle {
        /** The repository or a secret cannot be read. */
        SOURCE,
        /** The commit is refused. */
        COMMIT,
        /** The commit waits for an image or for the cluster. */
        WAIT
    }

    /**
     * @param error empty after a success
     * @param deployments the ids of those that decide about the commit, the oldest first
     */
    record Answer(String commit, List<String> changes, List<String> warnings, String error, List<String> mounts,
            List<String> deployments, @Nullable Obstacle obstacle) {

        Answer {
            mounts = Objects.requireNonNullElse(mounts, List.of());
            deployments = Objects.requireNonNullElse(deployments, List.of());
        }

        static Answer failure(Obstacle obstacle, String error) {
            return new Answer("", List.of(), List.of(), error, List.of(), List.of(), obstacle);
        }
    }

    /** Polls that have failed in a row. */
    record Outage(int failures, String reason) {

        static final Outage NONE = new Outage(0, "");

        private static final int LASTING = 3;

        Outage next(String newReason) {
            // Messages of git have durations, which alone must not cause a write at each poll.
            boolean same = reason.replaceAll("\\d+ ms", "").equals(newReason.replaceAll("\\d+ ms", ""));
            return new Outage(Math.min(LASTING, failures + 1), same ? reason : newReason);
        }

        boolean lasts() {
            return failures == LASTING;
        }
    }

    /** A stack that has no commit yet. */
    public static Followed of(Source source) {
        return new Followed(source, false, Request.NONE, LastCommit.NONE, Outage.NONE, Notes.NONE, Reading.NONE);
    }

    public static Records<Followed> in(OsmiaClient client) {
        return new Records<>(client, KIND, Followed.class, true);
    }

    String name() {
        return source.stack();
    }

    boolean isPolled() {
        return !paused || request.isOpen();
    }

    Followed withPaused(boolean next) {
        return new Followed(source, next, request, deployment, outage, notes, reading);
    }

    Followed with(Request next) {
        return new Followed(source, paused, next, deployment, outage, notes, reading);
    }

    Followed with(LastCommit next) {
        return new Followed(source, paused, request, next, outage, notes, reading);
    }

    Followed with(Outage next) {
        return new Followed(source, paused, request, deployment, next, notes, reading);
    }

    Followed with(Source next) {
        return new Followed(next, paused, request, deployment, outage, notes, reading);
    }

    Followed with(Notes next) {
        return new Followed(source, paused, request, deployment, outage, next, reading);
    }

    Followed with(Reading next) {
        return new Followed(source, paused, request, deployment, outage, notes, next);
    }

    /** Unchanged unless that request is still open. */
    Followed answering(Request asked, Answer answer) {
        return asked.isOpen() && asked.equals(request)
                ? with(new Request(asked.id, asked.plan, asked.allowsOtherData, answer))
                : this;
    }
}
