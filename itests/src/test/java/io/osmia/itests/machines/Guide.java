package io.osmia.itests.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the manual whose blocks of commands begin with the machines that run them, as in {@code # on n1 n2}. */
record Guide(Path file) {

    static final Guide PRODUCTION = named("production.md");
    static final Guide CLUSTER = named("cluster.md");
    static final Guide CHANGELOG = new Guide(Path.of("../CHANGELOG.md"));

    private static final Pattern BLOCK = Pattern.compile("(?m)^    # on (.*)\n((?:    .*\n)+)");

    static Guide named(String page) {
        return new Guide(Path.of("../distribution/docs", page));
    }

    /** The block of {@code install.md} that turns ufw on. */
    static String firewallRules() throws IOException {
        return Stream.of(Files.readString(named("install.md").file).split("\n\n"))
                .filter(block -> block.contains("    ufw --force enable")).findFirst().orElseThrow();
    }

    /** Runs each block of a section on the machines that it names. */
    void follow(String section, List<Machine> machines) throws IOException, InterruptedException {
        Site.progress("the guide's section " + section);
        for (MatchResult block : blocks(section)) {
            for (Machine machine : machines) {
                if (block.group(1).contains(machine.name)) {
                    machine.sh(script(block));
                }
            }
        }
    }

    /** Runs the blocks of a section that are meant for the laptop. */
    void followOn(Machine laptop, String section) throws IOException, InterruptedException {
        Site.progress("the guide's section " + section);
        for (MatchResult block : blocks(section)) {
            if (block.group(1).equals("laptop")) {
                laptop.sh(script(block));
            }
        }
    }

    /** The commands of a block; the first one of a section has the index 0. */
    String commands(String section, int index) throws IOException {
        return script(blocks(section).get(index));
    }

    /** The first block of YAML in a section. */
    String yaml(String section) throws IOException {
        return text(section).split("```yaml\n", 2)[1].split("```", 2)[0];
    }

    private List<MatchResult> blocks(String section) throws IOException {
        return BLOCK.matcher(text(section)).results().toList();
    }

    private String text(String section) throws IOException {
        return Files.readString(file).split("## " + section + "\n", 2)[1].split("\n## ", 2)[0];
    }

    private static String script(MatchResult block) {
        return block.group(2).indent(-4).replace("s3:https://s3.example.org", "/srv");
    }
}
