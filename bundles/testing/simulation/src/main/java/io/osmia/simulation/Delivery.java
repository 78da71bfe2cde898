package io.osmia.simulation;

import com.google.protobuf.ByteString;
import io.osmia.addon.git.Commit;
import io.osmia.addon.git.Followed;
import io.osmia.addon.git.Remote;
import io.osmia.addon.git.Source;
import io.osmia.addon.git.StackStatus;
import io.osmia.addon.git.StackSync;
import io.osmia.client.plugin.FileTree;
import io.osmia.client.plugin.Records;
import io.osmia.stack.api.StackAnswers;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.Deployment;
import java.time.InstantSource;
import java.util.List;

/** The way on which commits reach the cluster. The guide for production has both. */
sealed interface Delivery {
    /** @param fetched called whenever the commit's files are read */
    void poll(ShopCommit head, Runnable fetched);

    /** The code of the problem after a failure. */
    String problem();

    /** {@code osmia git add}. */
    record FromGit(SimulatedController controller, InstantSource clock) implements Delivery {
        private static final Source SOURCE =
                new Source(Deployments.STACK, new Remote("https://git.example.org/shop.git", "main", "", "", "", ""),
                        "", List.of(ShopCommit.FILE), "", "", false, true, true, true, true);

        @Override
        public void poll(ShopCommit head, Runnable fetched) {
            controller.run(() -> {
                StackStatus.copyVerdict(controller.client(), stored());
                StackSync sync = new StackSync(controller, stored(), clock);
                Commit commit = new Head(head, fetched);
                if (sync.isNeededFor(commit)) {
                    sync.run(commit);
                } else {
                    sync.endOutage();
                }
                controller.report(StackStatus.problems(stored()));
            });
        }

        private Followed stored() {
            Records<Followed> records = Followed.in(controller.client());
            return records.all().stream().findFirst().orElseGet(() -> {
                records.register("stacks").put(Deployments.STACK, Followed.of(SOURCE));
                return Followed.of(SOURCE);
            });
        }

        @Override
        public String problem() {
            return "git-commit-failed";
        }

        private record Head(ShopCommit files, Runnable fetched) implements Commit {
            @Override
            public String id() {
                return Integer.toString(files.number());
            }

            @Override
            public FileTree open() {
                fetched.run();
                return files;
            }

            @Override
            public Commit other(String otherId) {
                throw new BrokenRule("only a record without a checksum needs an earlier commit");
            }
        }
    }

    /** A CI job that calls {@code DeployStack}. It begins when the former commit is ready or has been taken back. */
    final class FromPipeline implements Delivery {
        private final SimulatedApi api;
        private int last;

        FromPipeline(SimulatedApi api) {
            this.api = api;
        }

        @Override
        public void poll(ShopCommit head, Runnable fetched) {
            api.callAs("ci", () -> {
                if (head.number() > last && api.client().deployments().list(Deployments.STACK).stream()
                        .noneMatch(FromPipeline::isAwaited)) {
                    fetched.run();
                    new StackAnswers().deploy(request(head), api.client(), _ -> {});
                    last = head.number();
                }
            });
        }

        private static boolean isAwaited(Deployment deployment) {
            return deployment.getAuthor().equals("ci") && !deployment.hasEnded() && !deployment.hasReady();
        }

        private static DeployStackRequest request(ShopCommit commit) {
            return DeployStackRequest.newBuilder().setStack(Deployments.STACK).setId("ci-" + commit.number())
                    .putFiles(ShopCommit.FILE, ByteString.copyFrom(commit.read(ShopCommit.FILE)))
                    .addStackFiles(ShopCommit.FILE)
                    .setResolveImages(DeployStackRequest.ResolveImages.CHANGED).setUnattended(true)
                    .build();
        }

        @Override
        public String problem() {
            return "deployment-failed";
        }
    }
}
