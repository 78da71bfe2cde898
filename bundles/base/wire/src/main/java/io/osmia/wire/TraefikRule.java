package io.osmia.wire;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule of a Traefik router. The policy for teams and the controller of routes both read rules here, so they agree on the hosts.
 *
 * @param readable whether the text is a complete expression; only then may it become a part of another rule
 * @param hosts the named hosts that it can match, in lower case; for an unreadable rule, all that it mentions
 * @param limited whether it can match no other hosts
 * @param paths the paths and prefixes that it mentions
 */
public record TraefikRule(String text, boolean readable, Set<String> hosts, boolean limited, List<String> paths) {

    private static final int LONGEST = 2000;
    private static final int DEEPEST = 20;

    private static final Pattern TEXT = Pattern.compile("`[^`]*+`|\"(?:[^\"\\\\]|\\\\.)*+\"");
    private static final Pattern CALL = Pattern.compile("(\\w++)\\s*+\\(((?:\\s*+(?:" + TEXT + ")\\s*+,?+){1,50}+)\\)");
    private static final Pattern HOST = Pattern.compile("(?i)(?<![!\\w])Host(?:SNI)?\\(([^()]*+)");
    private static final Pattern PATH = Pattern.compile("(?i)(?<![!\\w])Path(?:Prefix)?\\([`\"](/[\\w.~/-]*+)");

    private record Hosts(Set<String> names, boolean limited) {

        static final Hosts ANY = new Hosts(Set.of(), false);

        Hosts or(Hosts other) {
            Set<String> all = new TreeSet<>(names);
            all.addAll(other.names);
            return new Hosts(all, limited && other.limited);
        }

        Hosts and(Hosts other) {
            if (!limited || !other.limited) {
                return limited ? this : other.limited ? other : or(other);
            }
            Set<String> common = new TreeSet<>(names);
            common.retainAll(other.names);
            return new Hosts(common, true);
        }
    }

    public static TraefikRule of(String text) {
        List<String> paths = PATH.matcher(text).results().map(path -> path.group(1)).toList();
        try {
            Hosts hosts = new Parser(text).whole();
            return new TraefikRule(text.strip(), true, hosts.names(), hosts.limited(), paths);
        } catch (IllegalArgumentException unreadable) {
            return new TraefikRule(text, false,
                    names(HOST.matcher(text).results().map(host -> host.group(1)).collect(Collectors.joining(","))),
                    false, paths);
        }
    }

    /** The host names in a list of arguments, or in a label {@code tls.domains}. */
    public static Set<String> names(String list) {
        return Stream.of(list.toLowerCase(Locale.ROOT).split("[`\"',\\s]+")).filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static final class Parser {

        private String rest;

        Parser(String text) {
            require(text.length() <= LONGEST && text.codePoints().allMatch(Character::isBmpCodePoint));
            rest = text.strip();
        }

        Hosts whole() {
            Hosts hosts = alternatives(0);
            require(rest.isEmpty());
            return hosts;
        }

        private Hosts alternatives(int depth) {
            Hosts hosts = conditions(depth);
            while (take("||")) {
                hosts = hosts.or(conditions(depth));
            }
            return hosts;
        }

        private Hosts conditions(int depth) {
            Hosts hosts = operand(depth);
            while (take("&&")) {
                hosts = hosts.and(operand(depth));
            }
            return hosts;
        }

        private Hosts operand(int depth) {
            require(depth < DEEPEST);
            if (take("!")) {
                operand(depth + 1);
                return Hosts.ANY;
            }
            if (take("(")) {
                Hosts hosts = alternatives(depth + 1);
                require(take(")"));
                return hosts;
            }
            Matcher call = CALL.matcher(rest);
            require(call.lookingAt() && take(call.group()));
            boolean plain = TEXT.matcher(call.group(2)).results().allMatch(text -> text.group().matches(".[\\w.-]+."));
            return call.group(1).matches("(?i)host(sni)?") ? new Hosts(names(call.group(2)), plain) : Hosts.ANY;
        }

        private boolean take(String token) {
            boolean found = rest.startsWith(token);
            if (found) {
                rest = rest.substring(token.length()).stripLeading();
            }
            return found;
        }

        private static void require(boolean condition) {
            if (!condition) {
                throw new IllegalArgumentException();
            }
        }
    }
}
