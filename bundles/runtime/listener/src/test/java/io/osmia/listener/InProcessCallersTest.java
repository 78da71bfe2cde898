package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Channel;
import io.grpc.Status;
import io.osmia.listener.access.Quotas;
import io.osmia.roles.ApiUser;
import io.osmia.roles.Credentials;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.AuditGrpc;
import io.osmia.wire.osmia.ListAuditRecordsRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** In-process channels that an API front end opens on behalf of its users. */
class InProcessCallersTest extends TwoManagers {

    private static ApiUser named(String name, ClientRole role) {
        return new ApiUser.Named(name, role, "ssh", "192.0.2.2:6000");
    }

    private List<String> audited() {
        return AuditGrpc.newBlockingStub(follower.plain("localhost"))
                .listAuditRecords(ListAuditRecordsRequest.getDefaultInstance()).getRecordsList().stream()
                .map(one -> String.join(" ", one.getName(), one.getRole(), one.getWay(), one.getAddress(),
                        one.getResult()))
                .toList();
    }

    private static void assertDenied(Channel channel, String reason) {
        assertThatThrownBy(() -> control(channel).createSecret(secret("denied")))
                .hasMessageStartingWith("PERMISSION_DENIED")
                .hasMessageContaining(reason);
    }

    @Test
    void theLeaderSeesTheUserAndTheFollowerWritesTheRecord() throws Exception {
        control(follower.as(follower.holder("olaf", Credentials.OPERATOR_NAME))).createSecret(secret("a"));
        assertThat(caller.get().nodeId()).isEqualTo("olaf");
        assertThat(caller.get().role()).isEqualTo(Credentials.OPERATOR_NAME);

        control(follower.as(named("Jörg M", ClientRole.OPERATOR))).createSecret(secret("b"));
        assertThat(caller.get().nodeId()).isEqualTo("ssh:J%C3%B6rg+M");
        assertThat(caller.get().role()).isEqualTo(Credentials.OPERATOR_NAME);

        follower.now = follower.now.plusSeconds(1);
        control(follower.as(new ApiUser.Administrator("root", "ssh", "192.0.2.3:1"))).createSecret(secret("c"));
        assertThat(caller.get().role()).isEqualTo(Credentials.MANAGER_NAME);

        assertThat(audited()).containsExactly(
                "olaf osmia-operator https 192.0.2.1:5000 OK",
                "Jörg M operator ssh 192.0.2.2:6000 OK",
                "root operator ssh 192.0.2.3:1 OK");
    }

    @Test
    void viewersAndUsersWithoutACertificateChangeNothing() throws Exception {
        assertDenied(follower.as(follower.holder("anna", Credentials.VIEWER_NAME)), "not part of OUs");
        assertDenied(follower.as(named("anna", ClientRole.VIEWER)), "not part of OUs");
        assertDenied(follower.as(new ApiUser.Certified(List.of(), "https", "192.0.2.4:1")), "no client certificates");

        assertThat(names).isEmpty();
        assertThat(audited()).hasSize(3).allMatch(record -> record.endsWith("PERMISSION_DENIED"));
    }

    @Test
    void aRevocationAppliesToTheCertificateButNotToANamesake() throws Exception {
        Channel holder = leader.as(leader.holder("olaf", Credentials.OPERATOR_NAME));
        control(holder).createSecret(secret("before"));
        leader.services.addStore(new BlacklistingStore("olaf"));

        assertDenied(holder, "olaf was removed");
        control(leader.as(named("olaf", ClientRole.OPERATOR))).createSecret(secret("namesake"));
        assertThat(names).containsExactly("before", "namesake");
    }

    @Test
    void aRevokedOperatorHasTheMemoryOfAnAnonymousCaller() throws Exception {
        ApiUser olaf = leader.holder("olaf", Credentials.OPERATOR_NAME);
        assertThat(leader.bound().shareOf(olaf)).isEqualTo(MemoryShare.OPERATORS);

        leader.services.addStore(new BlacklistingStore("olaf"));
        assertThat(leader.bound().shareOf(olaf)).isEqualTo(MemoryShare.ANONYMOUS);
    }

    @Test
    void anOpenCallEndsWhenTheCertificateExpires() throws Exception {
        HeldWatches watches = new HeldWatches();
        leader.offer(watches);
        var watch = HeldWatches.open(leader.as(leader.holder("anna", Credentials.VIEWER_NAME))).read();
        watches.next();
        leader.now = leader.now.plus(Duration.ofDays(2));

        assertThat(watch.status().getDescription()).contains("has expired");
    }

    @Test
    void allChannelsOfAUserShareOneQuota() throws Exception {
        HeldWatches watches = new HeldWatches();
        leader.offer(watches);
        Channel first = leader.as(named("anna", ClientRole.VIEWER));
        for (int i = 0; i < Quotas.CLIENT_CALLS; i++) {
            HeldWatches.open(first);
            watches.next();
        }

        assertThat(HeldWatches.open(leader.as(named("anna", ClientRole.VIEWER))).read().status().getCode())
                .isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
    }
}
