package io.osmia.dashboard;

import com.google.common.base.Ascii;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.wire.osmia.PageStackResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The results of the latest changes of stacks, so that a page which has lost its connection can still get its own. They are only in
 * memory, like the sessions. Thread-safe.
 */
final class StackResults {

    static final String INTERNAL_ERROR = "the action failed with an internal error; see the manager's log";

    private static final int MOST_RESULTS = 1000;
    /** In characters. */
    private static final int LONGEST_PROBLEM = 1000;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final PageStackResponse NOT_RECEIVED =
            failed("The manager did not receive the request, so nothing was changed. You can try again.");

    private final Map<HashCode, CompletableFuture<PageStackResponse>> results = CacheBuilder.newBuilder()
            .maximumSize(MOST_RESULTS).<HashCode, CompletableFuture<PageStackResponse>>build().asMap();

    /** Runs the change, unless this session has already applied the plan or asked for its result. */
    PageStackResponse applyOnce(Session session, String fingerprint, Supplier<PageStackResponse> change) {
        CompletableFuture<PageStackResponse> result = new CompletableFuture<>();
        if (results.putIfAbsent(key(session, fingerprint), result) != null) {
            return await(session, fingerprint);
        }
        try {
            PageStackResponse response = change.get();
            result.complete(response.getProblemsCount() > 0 ? failed(String.join("; ", response.getProblemsList()))
                    : PageStackResponse.newBuilder().setApplied(response.getApplied()).build());
            return response;
        } catch (StatusRuntimeException e) {
            result.complete(failed(Objects.requireNonNullElse(e.getStatus().getDescription(), e.toString())));
            throw e;
        } finally {
            result.complete(failed(INTERNAL_ERROR));
        }
    }

    /**
     * Waits for a change that is in progress. The answer is final: a request that is still on its way is not applied afterwards.
     *
     * @throws StatusRuntimeException with {@code UNAVAILABLE} if the caller has to ask again
     */
    PageStackResponse await(Session session, String fingerprint) {
        try {
            return results
                    .computeIfAbsent(key(session, fingerprint), _ -> CompletableFuture.completedFuture(NOT_RECEIVED))
                    .copy().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw Status.UNAVAILABLE.withDescription("the change is still in progress").withCause(e)
                    .asRuntimeException();
        }
    }

    /** A hash, because the page chooses the length of the fingerprint. */
    private static HashCode key(Session session, String fingerprint) {
        return Hashing.sha256().hashUnencodedChars(session.cookie() + fingerprint);
    }

    private static PageStackResponse failed(String problem) {
        return PageStackResponse.newBuilder().addProblems(Ascii.truncate(problem, LONGEST_PROBLEM, "...")).build();
    }
}
