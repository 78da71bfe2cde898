package io.osmia.addon.vault;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Keeps a token valid: after half of its lease, a given token is renewed, and an AppRole logs in again. Thread-safe. */
final class VaultLogin {

    /** For a token that has no lease or could not be renewed. */
    private static final long RETRY_SECONDS = 60;

    /** Vault locks a role after five refused logins, and forgets them after 15 minutes without one. */
    private static final List<Duration> AFTER_REFUSALS =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(4), Duration.ofMinutes(16));
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(2);

    /**
     * @param due nano time
     * @param checkable whether the token may look itself up, which needs the policy {@code default}
     */
    private record Lease(String token, long due, boolean checkable) {}

    private final VaultServer server;
    private final String role;
    private final String credential;
    private final AtomicReference<@Nullable Lease> lease = new AtomicReference<>();

    // the following are guarded by this
    private int refusals;
    private long pausedUntil = System.nanoTime();
    private String failure = "";

    /** @param credential the secret id of the role; without a role, a token */
    VaultLogin(VaultServer server, String role, String credential) {
        this.server = server;
        this.role = role.strip();
        this.credential = credential.strip();
    }

    /** All callers share one login, and the pause after a failed one. Meanwhile the former token is used as long as it works. */
    synchronized String token() throws IOException, InterruptedException {
        Lease current = lease.get();
        if ((current == null || System.nanoTime() - current.due() >= 0) && System.nanoTime() - pausedUntil >= 0) {
            try {
                current = role.isEmpty()
                        ? lease(credential, server.send("auth/token/renew-self", credential, new JsonObject()), false)
                        : logIn();
                lease.set(current);
                refusals = 0;
            } catch (IOException e) {
                // A later answer, such as that of a locked role, would hide the cause.
                failure = refusals == 0 ? String.valueOf(e.getMessage()) : failure;
                pausedUntil = System.nanoTime() + (e instanceof Refused
                        ? AFTER_REFUSALS.get(Math.min(refusals++, AFTER_REFUSALS.size() - 1))
                        : AFTER_OUTAGE).toNanos();
            }
        }
        if (current == null) {
            throw new IOException(failure);
        }
        return current.token();
    }

    /** A path outside of the policy gets the same status as a revoked token. Only the latter needs a login, which spends the secret id. */
    void denied(String token, VaultServer.Reply reply) throws IOException, InterruptedException {
        if (lease.get() instanceof Lease current && current.token().equals(token)
                && (current.checkable() ? lookUp(token) == 403 : reply.body().toString().contains("invalid token"))) {
            lease.compareAndSet(current, null);
        }
    }

    private int lookUp(String token) throws IOException, InterruptedException {
        return server.send("auth/token/lookup-self", token, null).status();
    }

    private static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;

        Refused(int status) {
            super("the login was refused with HTTP " + status + (status == 403 ? ", as for a locked role" : "")
                    + "; check the setting role, and give the setting token a secret id that is not expired or used up");
        }
    }

    private Lease logIn() throws IOException, InterruptedException {
        JsonObject body = new JsonObject();
        body.addProperty("role_id", role);
        body.addProperty("secret_id", credential);
        VaultServer.Reply reply = server.send("auth/approle/login", "", body);
        if (reply.status() == 400 || reply.status() == 403) {
            throw new Refused(reply.status());
        }
        String token = reply.member("auth", "client_token").filter(JsonElement::isJsonPrimitive)
                .orElseThrow(() -> new IOException(
                        "the login with the settings role and token failed with HTTP " + reply.status()))
                .getAsString();
        return lease(token, reply, lookUp(token) != 403);
    }

    private static Lease lease(String token, VaultServer.Reply reply, boolean checkable) {
        long seconds = reply.member("auth", "lease_duration").map(JsonElement::toString)
                .filter(text -> text.matches("[1-9][0-9]{0,8}")).map(text -> Long.parseLong(text) / 2)
                .orElse(RETRY_SECONDS);
        return new Lease(token, System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds), checkable);
    }
}
