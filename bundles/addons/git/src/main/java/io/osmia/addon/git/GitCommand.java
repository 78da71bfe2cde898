package io.osmia.addon.git;

import io.osmia.addon.git.Followed.Answer;
import io.osmia.addon.git.Followed.Outage;
import io.osmia.addon.git.Followed.Request;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.client.plugin.Records;
import io.osmia.client.plugin.Syntax;
import io.osmia.wire.osmia.ListTeamsRequest;
import io.osmia.wire.osmia.TeamsGrpc;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;

/** {@code osmia git}. It only reads and writes records; the leader does the work. */
@Component
public final class GitCommand implements Command {

    private static final String STACK = "STACK";
    private static final String STACK_HELP = "Name of the stack.";
    private static final Duration LONGEST_SYNC = Duration.ofMinutes(5);
    private static final int TIMED_OUT = 4;
    private static final int WOULD_CHANGE = 6;

    /** Reads the records, which are closed to viewers and teams. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable OsmiaClient plugin;

    @Override
    public Syntax syntax() {
        return Syntax.group("git", "Deploy stacks from git repositories.",
                Syntax.command("add", "Deploy a stack from a branch, now and after each commit.", GitCommand::add)
                        .argument(STACK, STACK_HELP)
                        .argument("URL", "The repository, by HTTPS or SSH.")
                        .option("--branch", "NAME", "The branch to follow. Default: main.")
                        .option("--path", "FOLDER", "The project's folder in the repository. Default: its root.")
                        .option("--file", "NAME",
                                "A stack file in that folder, as for 'stack deploy -c'. Repeatable. Default: compose.yaml, as for 'stack up'.")
                        .option("--secret", "SECRET",
                                "The secret with a token, USER:PASSWORD, or the private key for SSH.")
                        .option("--host-key", "KEY", "The public key of the SSH server, such as 'ssh-ed25519 AAAA...'.")
                        .file("--ca", "The certificate of the HTTPS server's private CA.")
                        .option("--variables", "SECRET",
                                "The secret with variables for the files, as lines NAME=VALUE.")
                        .option("--team", "TEAM",
                                "Deploy with this team's rights and policies, not with an operator's.")
                        .flag("--prune", "Remove services that a commit no longer has.")
                        .flag("--paused", "Deploy nothing before 'git sync' or 'git resume'."),
                Syntax.command("ls", "List the stacks with their commits, differences and problems.", this::list)
                        .listing(),
                Syntax.command("sync", "Deploy the newest commit now, also a failed one. Undoes changes made by hand.",
                        GitCommand::sync).argument(STACK, STACK_HELP)
                        .flag("--plan", "Only show the changes; exit with 6 if there are any."),
                Syntax.command("pause", "Deploy no new commits.", call -> pause(call, true)).argument(STACK,
                        STACK_HELP),
                Syntax.command("resume", "Deploy new commits again.", call -> pause(call, false)).argument(STACK,
                        STACK_HELP),
                Syntax.command("rm", "Stop following git. The stack keeps running.", GitCommand::remove)
                        .argument(STACK, STACK_HELP));
    }

    private static void add(Invocation call) {
        Source source = Source.of(call);
        Records<Followed> records = Followed.in(call.client()).register("stacks that follow git");
        if (records.find(source.stack()).isPresent()) {
            throw new CommandException("stack " + source.stack() + " follows git already; for other settings, first run"
                    + " 'osmia git rm " + source.stack() + "', which leaves it running");
        }
        requireSecret(call, "--secret");
        requireSecret(call, "--variables");
        call.option("--team").ifPresent(team -> requireTeam(call.client(), team));
        boolean paused = call.isSet("--paused");
        Request first = paused ? Request.NONE : newRequest(call);
        records.put(source.stack(), new Followed(source, paused, first, Deployment.NONE, Outage.NONE));
        call.println(
                "stack " + source.stack() + " follows " + source.remote().branch() + " of " + source.remote().url());
        if (!paused) {
            print(call, await(call, first));
        }
    }

    /** The message does not quote the name, which may be the token itself. */
    private static void requireSecret(Invocation call, String flag) {
        if (call.isSet(flag) && call.client().linearizable().secrets().named(call.value(flag)).isEmpty()) {
            throw new CommandException(flag + " names no secret of the cluster; 'osmia secret create' makes one");
        }
    }

    private static void requireTeam(OsmiaClient client, String team) {
        if (TeamsGrpc.newBlockingStub(client.channel()).listTeams(ListTeamsRequest.getDefaultInstance()).getTeamsList()
                .stream().noneMatch(each -> each.getTeam().getName().equals(team))) {
            throw new CommandException("team " + team + " not found; see 'osmia team ls'");
        }
    }

    private static Request newRequest(Invocation call) {
        return new Request(UUID.randomUUID().toString(), call.isSet("--plan"), null);
    }

    private static void sync(Invocation call) {
        Request request = newRequest(call);
        records(call).update(call.value(STACK), stored -> stored.with(request));
        print(call, await(call, request));
    }

    private static Answer await(Invocation call, Request request) {
        OsmiaClient client = call.client().retryingFor(OsmiaClient.RETRY_TIME);
        long end = System.nanoTime() + LONGEST_SYNC.toNanos();
        while (System.nanoTime() - end < 0) {
            client.sleep(Duration.ofMillis(200));
            Request stored = Followed.in(client).find(call.value(STACK)).map(Followed::request).orElse(Request.NONE);
            if (!stored.id().equals(request.id())) {
                throw new CommandException("another 'git sync' or 'git rm' has taken over; see 'osmia git ls'");
            }
            if (stored.answer() instanceof Answer answer) {
                return answer;
            }
        }
        throw new CommandException("the leader has not finished yet; see 'osmia git ls' and 'osmia status'", TIMED_OUT);
    }

    private static void print(Invocation call, Answer answer) {
        if (!answer.error().isEmpty()) {
            throw new CommandException(answer.error());
        }
        answer.warnings().forEach(call::warn);
        answer.changes().forEach(call::println);
        if (call.isSet("--plan") && !answer.changes().isEmpty()) {
            throw new CommandException("commit " + answer.commit() + " would make these changes", WOULD_CHANGE);
        }
        call.println("stack " + call.value(STACK) + " has the specs of commit " + answer.commit());
    }

    private static void pause(Invocation call, boolean paused) {
        records(call).update(call.value(STACK), stored -> stored.withPaused(paused));
        call.println("stack " + call.value(STACK) + (paused ? " is paused" : " follows git again"));
    }

    private static void remove(Invocation call) {
        records(call).remove(call.value(STACK));
        call.println("stack " + call.value(STACK) + " no longer follows git; its services keep running");
    }

    /** The records, with the rights of the user, after a check that they have the named stack. */
    private static Records<Followed> records(Invocation call) {
        Records<Followed> records = Followed.in(call.client());
        if (records.find(call.value(STACK)).isEmpty()) {
            throw new CommandException("stack " + call.value(STACK) + " does not follow git; see 'osmia git ls'");
        }
        return records;
    }

    private void list(Invocation call) {
        OsmiaClient reader = Objects.requireNonNullElse(plugin, call.client());
        List<Followed> visible =
                Followed.in(reader).all().stream().filter(stack -> call.seesTeam(stack.source().team()))
                        .sorted(Comparator.comparing(Followed::name)).toList();
        call.table(List.of("Stack", "Repository", "Branch", "Commit", "State", "Difference", "Problem"),
                visible.stream().map(stack -> row(reader, stack)).toList());
    }

    private static List<String> row(OsmiaClient client, Followed stack) {
        Deployment last = stack.deployment();
        Remote remote = stack.source().remote();
        List<String> differences = last.state() == Deployment.State.WRITING ? List.of()
                : last.specs().differences(Fingerprints.stored(client, stack.name()));
        return List.of(stack.name(), remote.url(), remote.branch(), Deployment.abbreviated(last.commit()),
                last.state().name().toLowerCase(Locale.ROOT) + (stack.paused() ? ", paused" : ""),
                String.join("; ", differences),
                stack.outage().failures() > 0 ? stack.outage().reason() : last.reason());
    }
}
