package io.osmia.ca.internal.login;

import com.google.common.hash.Hashing;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.TrustedIssuer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The identity that the claims of a verified token give. */
record Grant(String name, ClientRole role, List<String> teams) {

    /** Leaves room for the digest in the 64 characters of a name. */
    private static final int READABLE_PART = 53;

    /** Of several entries that match, the highest role counts, with the teams of all entries that give it. */
    static Optional<Grant> of(Map<String, Object> claims, List<TrustedIssuer> trusted) {
        List<TrustedIssuer> matching = trusted.stream().filter(issuer -> matches(issuer, claims)).toList();
        return matching.stream().flatMap(issuer -> ClientRole.of(issuer.getRole()).stream())
                .max(Comparator.naturalOrder()).map(role -> {
                    List<TrustedIssuer> giving =
                            matching.stream().filter(issuer -> issuer.getRole().equals(role.word())).toList();
                    List<String> teams = giving.stream().anyMatch(issuer -> issuer.getTeamsCount() == 0) ? List.of()
                            : giving.stream().flatMap(issuer -> issuer.getTeamsList().stream()).distinct().sorted()
                                    .toList();
                    return new Grant(name(giving.getFirst(), claims), role, teams);
                });
    }

    private static boolean matches(TrustedIssuer issuer, Map<String, Object> claims) {
        return issuer.getUrl().equals(claims.get("iss"))
                && values(claims.get("aud")).anyMatch(issuer.getAudience()::equals)
                && claim(claims, issuer.getNameClaim()) instanceof String
                && issuer.getClaimsMap().entrySet().stream()
                        .allMatch(
                                wanted -> values(claim(claims, wanted.getKey())).anyMatch(pattern(wanted.getValue())));
    }

    /** Dots lead into nested claims, as in {@code realm_access.roles}. The name of a claim may have dots too. */
    private static @Nullable Object claim(Map<?, ?> claims, String path) {
        Object found = claims.get(path);
        for (int dot = path.indexOf('.'); found == null && dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> nested) {
                found = claim(nested, path.substring(dot + 1));
            }
        }
        return found;
    }

    private static Stream<String> values(@Nullable Object claim) {
        return (claim instanceof List<?> several ? several.stream() : Stream.of(claim))
                .filter(value -> value instanceof String || value instanceof Boolean || value instanceof Number)
                .map(String::valueOf);
    }

    private static Predicate<String> pattern(String text) {
        return Pattern.compile(Stream.of(text.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")))
                .asMatchPredicate();
    }

    /** The digest keeps holders apart whose names differ only in the issuer, or in what a certificate cannot have. */
    private static String name(TrustedIssuer issuer, Map<String, Object> claims) {
        String holder = String.valueOf(claim(claims, issuer.getNameClaim()));
        String readable = holder.replaceAll("[^A-Za-z0-9._@-]", "_").replaceFirst("(?i)^(?=swarm-|[._@-]|$)", "x");
        return readable.substring(0, Math.min(readable.length(), READABLE_PART)) + "."
                + Hashing.sha256().hashString(issuer.getUrl() + " " + holder, StandardCharsets.UTF_8).toString()
                        .substring(0, 10);
    }
}
