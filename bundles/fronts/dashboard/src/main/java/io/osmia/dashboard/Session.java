package io.osmia.dashboard;

import io.osmia.roles.ApiUser;
import io.osmia.wire.ClientRole;
import java.time.Instant;
import java.util.List;

/**
 * The access of one browser. It needs two secrets: scripts cannot read the cookie, but a browser sends it to every port of the
 * host; the key is in the storage of the pages, which other ports cannot read.
 *
 * @param caller the user who asked for the link
 * @param browser a secret that the pages choose, the same for all sessions of one browser; it can only end them. May be empty.
 */
record Session(String cookie, String key, ApiUser caller, String browser, Instant end) {

    private static final String WAY = "dashboard";

    /** With the caller's certificate, the listener applies its expiry and revocation to each call of the session. */
    ApiUser userAt(String address) {
        return switch (caller) {
            case ApiUser.Administrator user -> new ApiUser.Administrator(user.name(), WAY, address);
            case ApiUser.Certified user -> new ApiUser.Certified(user.chain(), WAY, address);
            case ApiUser.Named user -> new ApiUser.Named(user.name(), user.role(), WAY, address, user.teams());
        };
    }

    String name() {
        return switch (caller) {
            case ApiUser.Administrator _ -> "administrator";
            case ApiUser.Certified user -> user.subject().getOrDefault("CN", "");
            case ApiUser.Named user -> user.name();
        };
    }

    /** Empty for a user who sees the whole cluster. */
    List<String> teams() {
        return switch (caller) {
            case ApiUser.Administrator _ -> List.of();
            case ApiUser.Certified user -> ClientRole.teams(user.subject().getOrDefault("OU", ""));
            case ApiUser.Named user -> user.teams();
        };
    }

    /** Tells the pages which buttons to show; the listener decides about each call. */
    ClientRole role() {
        return switch (caller) {
            case ApiUser.Administrator _ -> ClientRole.OPERATOR;
            case ApiUser.Certified user ->
                ClientRole.ofCertificate(user.subject().getOrDefault("OU", "")).orElse(ClientRole.OPERATOR);
            case ApiUser.Named user -> user.role();
        };
    }
}
