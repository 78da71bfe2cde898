package io.osmia.raft.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import io.osmia.roles.LogTimings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ratis with its default settings. When this fails, Ratis is mended: see the setting for composed appends in RaftSettings. */
class RatisFaultsTest {

    private static final String FOLLOWER = "c.plain";

    @Test
    void ratisAcknowledgesALongerRepetitionWithoutWritingItAndTheCheckRefusesThat(@TempDir Path directory)
            throws Exception {
        RaftRequests leader = new RaftRequests(RaftGroupId.randomId(), RaftRequests.LEADER, FOLLOWER, 1);
        AtomicInteger counted = new AtomicInteger();
        StalledLog disk = new StalledLog(FOLLOWER);
        try (RaftServer ratis = server(directory, leader, true); disk) {
            ratis.start();
            RaftServer checked = MemberRequests.before(ratis, new ReceivedChunks(), new LogTimings() {
                @Override
                public void falseAcknowledgement() {
                    counted.incrementAndGet();
                }
            });

            ratis.appendEntriesAsync(leader.append(0, 2).build());
            var unchecked = ratis.appendEntriesAsync(leader.append(0, 3).build());
            var refused = checked.appendEntriesAsync(leader.append(0, 3).build());
            disk.close();

            assertThat(unchecked.join().getResult()).isEqualTo(AppendResult.SUCCESS);
            assertThat(unchecked.join().getMatchIndex()).isEqualTo(3);
            assertThat(ratis.getDivision(leader.group()).getRaftLog().getLastEntryTermIndex().getIndex()).isEqualTo(2);
            assertThat(refused.join().getResult()).isEqualTo(AppendResult.INCONSISTENCY);
            assertThat(refused.join().getNextIndex()).isZero();
            assertThat(counted).hasValue(1);
        }
    }

    @Test
    void aRepetitionIsNotAcknowledgedWhileATruncationOutlastsItsRequest(@TempDir Path directory) throws Exception {
        RaftRequests leader = new RaftRequests(RaftGroupId.randomId(), RaftRequests.LEADER, FOLLOWER, 1);
        try (RaftServer ratis = server(directory, leader, false)) {
            ratis.start();
            ratis.appendEntries(leader.append(0, 3).build());
        }
        var replacing = leader.of(RaftRequests.RIVAL, 2).append(1, 1).setPreviousLog(RaftRequests.at(1, 0)).build();
        StalledLog disk = new StalledLog(FOLLOWER);
        try (RaftServer ratis = server(directory, leader, false); disk) {
            ratis.start();
            RaftServer checked =
                    MemberRequests.before(ratis, new ReceivedChunks(), LogTimings.NOBODY, Duration.ofMillis(10));

            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> checked.appendEntriesAsync(replacing))
                        .hasMessageContaining("its disk needs more");
            }
            disk.close();

            await().ignoreException(IOException.class)
                    .until(() -> checked.appendEntriesAsync(replacing).join().getResult() == AppendResult.SUCCESS);
        }
    }

    private static RaftServer server(Path directory, RaftRequests leader, boolean composesAppends) throws IOException {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new NoTransport());
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, composesAppends);
        return RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(FOLLOWER))
                .setGroup(RaftGroup.valueOf(leader.group()))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(new BaseStateMachine())
                .setProperties(properties)
                .build();
    }
}
