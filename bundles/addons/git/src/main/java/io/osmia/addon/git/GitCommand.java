package io.osmia.addon.git;

import io.osmia.addon.git.Followed.Answer;
import io.osmia.addon.git.Followed.Obstacle;
import io.osmia.addon.git.Followed.Request;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.client.plugin.Records;
import io.osmia.client.plugin.Syntax;
import io.osmia.wire.osmia.ListTeamsRequest;
import io.osmia.wire.osmia.TeamsGrpc;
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
    private static final String OTHER_DATA = "--allow-other-data";
    private static final String OTHER_DATA_HELP =
            "Deploy this commit even if a service would then use a different volume or bind mount.";
    private static final String ATOMIC_HELP =
            "Roll a failed commit back as a whole, whatever the failure actions in its files.";
    private static final String NO_ATOMIC_HELP = "Do not roll back a failed commit.";

    /** Reaches the records, which are closed to viewers and teams. */
    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    volatile @Nullable OsmiaClient plugin;

    @Override
    public Syntax syntax() {
        return Syntax.group("git", "Deploy stacks from git repositories.",
                Syntax.command("add", "Deploy a stack from a branch or a tag, now and after each commit.",
                        GitCommand::add)
                        .argument(STACK, STACK_HELP)
                        .argument("URL", "The repository, by HTTPS or SSH.")
                        .option("--branch", "NAME", "The branch to follow. Default: main.")
                        .option("--tag", "NAME", "The tag to follow, in place of a branch.")
                        .option("--path", "FOLDER", "The project's folder in the repository. Default: its root.")
                        .option("--file", "NAME",
                                "A stack file in that folder, as for 'stack deploy -c'. Repeatable. Default: compose.yaml, as for 'stack up'.")
                        .option("--secret", "SECRET",
                                "The secret with a token, USER:PASSWORD, or the private key for SSH.")
                        .option("--host-key", "KEY", "The public key of the SSH server, such as 'ssh-ed25519 AAAA...'.")
                        .file("--ca", "The certificate of the HTTPS server's private CA.")
                        .option("--variables", "SECRET",
                                "The secret with variables for the files, in the syntax of .env.")
                        .option("--team", "TEAM",
                                "Deploy with this team's rights and policies, not with an operator's.")
                        .flag("--prune", "Remove services that a commit no longer has.")
                        .flag("--atomic", ATOMIC_HELP)
                        .flag("--no-atomic", NO_ATOMIC_HELP)
                        .flag(OTHER_DATA, OTHER_DATA_HELP)
                        .flag("--paused", "Do not deploy until 'git sync' or 'git resume'."),
                Syntax.command("ls", "List the stacks with their commits, differences and problems.", this::list)
                        .flag("--mounts", "Also show where the mounted paths are.").listing(),
                Syntax.command("sync",
                        "Deploy the newest commit now, even if it failed before. Reverts manual changes.",
                        this::sync).argument(STACK, STACK_HELP)
                        .flag("--plan", "Only show the changes; exit with 6 if there are any.")
                        .flag("--wait", "Wait until the services are ready; exit as 'stack deploy --wait' does.")
                        .option("--timeout", "TIME", "How long to wait, up to 9m. Default: 5m.")
                        .flag(OTHER_DATA, OTHER_DATA_HELP),
                Syntax.command("set", "Change the settings for future deployments of a stack.", GitCommand::set)
                        .argument(STACK, STACK_HELP)
                        .flag("--atomic", ATOMIC_HELP)
                        .flag("--no-atomic", NO_ATOMIC_HELP)
                        .flag("--dotenv",
                                "Read the secret of --variables as a .env, also for 'env_file: .env', as new stacks do."),
                Syntax.command("pause", "Pause the deployment of new commits.", call -> pause(call, true)).argument(
                        STACK,
                        STACK_HELP),
                Syntax.command("resume", "Resume the deployment of new commits.", call -> pause(call, false)).argument(
                        STACK,
                        STACK_HELP),
                Syntax.command("rm", "Stop following git. The stack keeps running.", GitCommand::remove)
                        .argument(STACK, STACK_HELP));
    }

    private static void add(Invocation call) {
        Source source = Source.of(call);
        Source.require(!call.isSet("--paused") || !call.isSet(OTHER_DATA),
                "--paused deploys nothing yet; leave out " + OTHER_DATA + ", and pass it to 'osmia git sync' later");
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
        records.put(source.stack(),
                Followed.of(source).withPaused(paused).with(first));
        String follows =
                "stack " + source.stack() + " follows " + source.remote().branch() + " of " + source.remote().url();
        if (paused) {
            call.println(follows);
            return;
        }
        SyncWait wait = new SyncWait(call, call.client());
        Answer answer = wait.answerTo(first);
        if (!answer.error().isEmpty() && answer.obstacle() != Obstacle.WAIT) {
            records.remove(source.stack());
            throw new CommandException(answer.error() + "; stack " + source.stack() + " was not added");
        }
        call.println(follows);
        wait.print(answer);
    }

    /** The message does not quote the name, which may be the token itself. */
    private static void requireSecret(Invocation call, String flag) {
        if (call.isSet(flag) && call.client().linearizable().secrets().named(call.value(flag)).isEmpty()) {
            throw new CommandException(
                    flag + " does not name an existing secret; create one with 'osmia secret create'");
        }
    }

    private static void requireTeam(OsmiaClient client, String team) {
        if (TeamsGrpc.newBlockingStub(client.channel()).listTeams(ListTeamsRequest.getDefaultInstance()).getTeamsList()
                .stream().noneMatch(each -> each.getTeam().getName().equals(team))) {
            throw new CommandException("team " + team + " not found; see 'osmia team ls'");
        }
    }

    private static Request newRequest(Invocation call) {
        return new Request(UUID.randomUUID().toString(), call.isSet("--plan"), call.isSet(OTHER_DATA), null);
    }

    private void sync(Invocation call) {
        Source.require(!call.isSet("--plan") || !call.isSet("--wait"), "give either --plan or --wait");
        OsmiaClient client = clientForSync(call);
        SyncWait wait = new SyncWait(call, client);
        Request request = newRequest(call);
        records(call, client).update(call.value(STACK), stored -> stored.with(request));
        Answer answer = wait.answerTo(request);
        wait.print(answer);
        if (call.isSet("--wait")) {
            wait.awaitServices(answer);
        }
    }

    /** A deployer may ask for a stack that is deployed with the rights of its team. For all others, their own rights decide. */
    private OsmiaClient clientForSync(Invocation call) {
        OsmiaClient own = plugin;
        return own != null && Followed.in(own).find(call.value(STACK))
                .filter(stack -> call.isDeployerOf(stack.source().team())).isPresent() ? own : call.client();
    }

    private static void set(Invocation call) {
        Source.require(Source.statesAtomic(call) || call.isSet("--dotenv"), "give --atomic, --no-atomic or --dotenv");
        records(call, call.client()).update(call.value(STACK), stored -> stored.with(stored.source().with(call)));
        call.println("stack " + call.value(STACK) + " gets these settings with its next commit or 'git sync'");
    }

    private static void pause(Invocation call, boolean paused) {
        records(call, call.client()).update(call.value(STACK), stored -> stored.withPaused(paused));
        call.println("stack " + call.value(STACK) + (paused ? " is paused" : " follows git again"));
    }

    private static void remove(Invocation call) {
        records(call, call.client()).remove(call.value(STACK));
        call.println("stack " + call.value(STACK) + " no longer follows git; its services keep running");
    }

    /** The records, after a check that they have the named stack. */
    private static Records<Followed> records(Invocation call, OsmiaClient client) {
        Records<Followed> records = Followed.in(client);
        if (records.find(call.value(STACK)).isEmpty()) {
            throw new CommandException("stack " + call.value(STACK) + " is not deployed from git; see 'osmia git ls'");
        }
        return records;
    }

    private void list(Invocation call) {
        OsmiaClient reader = Objects.requireNonNullElse(plugin, call.client());
        List<Followed> visible =
                Followed.in(reader).all().stream().filter(stack -> call.seesTeam(stack.source().team()))
                        .sorted(Comparator.comparing(Followed::name)).toList();
        List<String> columns =
                List.of("Stack", "Repository", "Branch", "Commit", "State", "Difference", "Problem", "Warnings",
                        "Mounts");
        int shown = call.isSet("--mounts") ? columns.size() : columns.size() - 1;
        call.table(columns.subList(0, shown),
                visible.stream().map(stack -> row(reader, stack).subList(0, shown)).toList());
    }

    private static List<String> row(OsmiaClient client, Followed stack) {
        LastCommit last = stack.deployment();
        Remote remote = stack.source().remote();
        List<String> differences = last.state() == LastCommit.State.WRITING ? List.of()
                : last.specs().differences(Fingerprints.stored(client, stack.name()));
        return List.of(stack.name(), remote.url(), remote.branch(), LastCommit.abbreviated(last.commit()),
                last.state().name().toLowerCase(Locale.ROOT) + (stack.paused() ? ", paused" : ""),
                String.join("; ", differences),
                stack.outage().failures() > 0 ? stack.outage().reason() : last.problem(),
                String.join("; ", stack.notes().warnings()), String.join("; ", stack.notes().mounts()));
    }
}
