package io.osmia.addon.git;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Records;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All that the cluster stores about a stack that follows git. Commands write the first three parts; the leader answers the request. */
record Followed(Source source, boolean paused, Request request, Deployment deployment, Outage outage) {

    static final String KIND = "git.stack";

    /** The last {@code git sync}. */
    record Request(String id, boolean plan, @Nullable Answer answer) {

        static final Request NONE = new Request("", false, Answer.failure(""));

        boolean isOpen() {
            return answer == null;
        }
    }

    /** @param error empty after a success */
    record Answer(String commit, List<String> changes, List<String> warnings, String error) {

        static Answer failure(String error) {
            return new Answer("", List.of(), List.of(), error);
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

    static Records<Followed> in(OsmiaClient client) {
        return new Records<>(client, KIND, Followed.class, true);
    }

    String name() {
        return source.stack();
    }

    boolean isPolled() {
        return !paused || request.isOpen();
    }

    Followed withPaused(boolean next) {
        return new Followed(source, next, request, deployment, outage);
    }

    Followed with(Request next) {
        return new Followed(source, paused, next, deployment, outage);
    }

    Followed with(Deployment next) {
        return new Followed(source, paused, request, next, outage);
    }

    Followed with(Outage next) {
        return new Followed(source, paused, request, deployment, next);
    }

    /** Unchanged unless that request is still open. */
    Followed answering(Request asked, Answer answer) {
        return asked.isOpen() && asked.equals(request) ? with(new Request(asked.id, asked.plan, answer)) : this;
    }
}
