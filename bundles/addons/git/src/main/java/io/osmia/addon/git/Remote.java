package io.osmia.addon.git;

import io.osmia.client.plugin.Invocation;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A branch, and the way to read it. Stacks with equal remotes share their polls.
 *
 * @param secret the name of the secret with the token or the private key; empty for a public repository
 * @param hostKey for SSH: the type and the data of the server's key
 * @param ca for HTTPS: the certificate of a private CA; may be empty
 */
record Remote(String url, String branch, String secret, String hostKey, String ca) {

    private static final String HOST = "(\\w[\\w.-]*|\\[[0-9a-fA-F:]+])";
    private static final String PATH = "[\\w.~/][\\w.~/%+-]*";
    private static final String USER = "\\w[\\w.-]*@";
    private static final Pattern URL = Pattern
            .compile("((https://|ssh://" + USER + ")" + HOST + "(:[0-9]+)?/|" + USER + HOST + ":)" + PATH);
    private static final Pattern HOST_KEY = Pattern.compile("(?<!\\S)(ssh|ecdsa)-[\\w-]+ AAAA[A-Za-z0-9+/=]+");

    /** The messages quote no value, because a user may have put a token into it. */
    static Remote of(Invocation call) {
        Remote remote = new Remote(call.value("URL"), call.option("--branch").orElse("main"),
                call.option("--secret").orElse(""), call.option("--host-key").map(Remote::hostKey).orElse(""),
                call.option("--ca").orElse(""));
        Source.require(URL.matcher(remote.url).matches(), "write the URL like https://git.example.org/shop.git or"
                + " git@git.example.org:shop.git; a token belongs into the secret of --secret");
        Source.require(remote.branch.matches("\\w[\\w./+-]*") && !remote.branch.contains(".."),
                "write --branch like main or release/2");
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

    String ref() {
        return "refs/heads/" + branch;
    }
}
