package io.osmia.addon.git;

import io.osmia.client.plugin.Invocation;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A branch or a tag, and the way to read it. Stacks with equal remotes share their polls.
 *
 * @param branch or {@code tag:NAME}, which is no valid branch
 * @param secret the name of the secret with the token or the private key; empty for a public repository
 * @param hostKey for SSH: the type and the data of the server's key
 * @param ca for HTTPS: the certificate of a private CA; may be empty
 * @param user for HTTPS: the name that the URL had; may be empty. Never shown, because it may be a token
 */
public record Remote(String url, String branch, String secret, String hostKey, String ca, String user) {

    private static final String TAG = "tag:";
    private static final Pattern HTTPS_USER = Pattern.compile("^https://((?:[\\w.~-]|%\\p{XDigit}{2})++)@");
    private static final String HOST = "(\\w[\\w.-]*|\\[[0-9a-fA-F:]+])";
    private static final String PATH = "[\\w.~/][\\w.~/%+-]*";
    private static final String USER = "\\w[\\w.-]*@";
    private static final Pattern URL = Pattern
            .compile("((https://|ssh://" + USER + ")" + HOST + "(:[0-9]+)?/|" + USER + HOST + ":)" + PATH);
    private static final Pattern HOST_KEY = Pattern.compile("(?<!\\S)(ssh|ecdsa)-[\\w-]+ AAAA[A-Za-z0-9+/=]+");

    public Remote {
        user = Objects.requireNonNullElse(user, "");
    }

    /** The messages quote no value, because a user may have put a token into it. */
    static Remote of(Invocation call) {
        Source.require(!call.isSet("--tag") || !call.isSet("--branch"), "give either --branch or --tag");
        String name = call.option("--tag").or(() -> call.option("--branch")).orElse("main");
        Matcher login = HTTPS_USER.matcher(call.value("URL"));
        String user =
                login.find() && call.isSet("--secret") ? URLDecoder.decode(login.group(1), StandardCharsets.UTF_8) : "";
        Remote remote = new Remote(login.replaceFirst("https://"), call.isSet("--tag") ? TAG + name : name,
                call.option("--secret").orElse(""), call.option("--host-key").map(Remote::hostKey).orElse(""),
                call.option("--ca").orElse(""), user);
        Source.require(URL.matcher(remote.url).matches(), "write the URL like https://git.example.org/shop.git or"
                + " git@git.example.org:shop.git; a token belongs in the secret of --secret");
        Source.require(name.matches("\\w[\\w./+-]*") && !name.contains(".."),
                call.isSet("--tag") ? "write --tag like stable or v1.2" : "write --branch like main or release/2");
        if (remote.isSsh()) {
            Source.require(!remote.secret.isEmpty() && !remote.hostKey.isEmpty() && remote.ca.isEmpty(),
                    "SSH needs --secret with a private key and --host-key, and takes no --ca");
        } else {
            Source.require(remote.hostKey.isEmpty(), "--host-key is for SSH; for HTTPS with a private CA give --ca");
        }
        return remote;
    }

    private static String hostKey(String line) {
        Matcher key = HOST_KEY.matcher(line);
        Source.require(key.find(), "write --host-key like 'ssh-ed25519 AAAA...', as ssh-keyscan prints it");
        return key.group();
    }

    boolean isSsh() {
        return !url.startsWith("https://");
    }

    boolean isTag() {
        return branch.startsWith(TAG);
    }

    String ref() {
        return isTag() ? "refs/tags/" + branch.substring(TAG.length()) : "refs/heads/" + branch;
    }

    /** Such as {@code branch main}. */
    String refText() {
        return isTag() ? branch.replace(':', ' ') : "branch " + branch;
    }
}
