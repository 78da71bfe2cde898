package io.osmia.checks;

import io.osmia.api.scheduling.Candidate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The answers of an order for all pairs of the {@linkplain Samples#candidates() sample candidates}. */
final class Comparisons {

    private final List<Candidate> candidates = Samples.candidates();
    private final int[][] signs = new int[candidates.size()][candidates.size()];

    Comparisons(Comparator<Candidate> order) {
        for (int a = 0; a < signs.length; a++) {
            for (int b = 0; b < signs.length; b++) {
                signs[a][b] = Integer.signum(order.compare(candidates.get(a), candidates.get(b)));
            }
        }
    }

    /** The first two candidates that the other order compares differently. */
    Optional<List<Candidate>> difference(Comparisons other) {
        for (int a = 0; a < signs.length; a++) {
            for (int b = 0; b < signs.length; b++) {
                if (signs[a][b] != other.signs[a][b]) {
                    return Optional.of(List.of(candidates.get(a), candidates.get(b)));
                }
            }
        }
        return Optional.empty();
    }

    /** The first two or three candidates that cannot be sorted. */
    Optional<List<Candidate>> contradiction() {
        for (int a = 0; a < signs.length; a++) {
            for (int b = 0; b < signs.length; b++) {
                int ab = signs[a][b];
                if (ab != -signs[b][a]) {
                    return Optional.of(List.of(candidates.get(a), candidates.get(b)));
                }
                for (int c = 0; c < signs.length; c++) {
                    // a after b and b after c: a after c; if a pair is equal, the other one decides
                    if (ab >= 0 && signs[b][c] >= 0 && signs[a][c] != Math.max(ab, signs[b][c])) {
                        return Optional.of(List.of(candidates.get(a), candidates.get(b), candidates.get(c)));
                    }
                }
            }
        }
        return Optional.empty();
    }
}
