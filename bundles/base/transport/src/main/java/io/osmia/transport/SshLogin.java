package io.osmia.transport;

import io.grpc.Context;
import io.grpc.Metadata;
import io.osmia.roles.ApiUser;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The SSH login through which a command has reached the control socket. The caller states it, and has all rights with or without it.
 *
 * @param address host:port of the SSH client; may be empty
 */
public record SshLogin(String name, String address) {

    /** Absent for other calls. */
    public static final Context.Key<SshLogin> CURRENT = Context.key("osmia-ssh-login");

    private static final Metadata.Key<byte[]> HEADER =
            Metadata.Key.of("osmia-ssh-login-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final Pattern FORM = Pattern.compile("([^\\p{Cc}]{1,256}) ([!-~]{0,64})");

    public static Optional<SshLogin> in(Metadata headers) {
        return Optional.ofNullable(headers.get(HEADER))
                .map(bytes -> FORM.matcher(new String(bytes, StandardCharsets.UTF_8)))
                .filter(Matcher::matches).map(login -> new SshLogin(login.group(1), login.group(2)));
    }

    public Metadata headers() {
        Metadata headers = new Metadata();
        headers.put(HEADER, (name + " " + address).getBytes(StandardCharsets.UTF_8));
        return headers;
    }

    public ApiUser user() {
        return new ApiUser.Administrator(name, ApiUser.LOCAL.way(), address);
    }
}
