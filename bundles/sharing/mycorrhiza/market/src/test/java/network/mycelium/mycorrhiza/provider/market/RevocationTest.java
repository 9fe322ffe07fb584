package network.mycelium.mycorrhiza.provider.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import network.mycelium.mycorrhiza.market.RequestStatus;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevocationTest {
    /// The connections stay, so only the revocation can end the grant.
    @ParameterizedTest
    @CsvSource({"provider, 0", "requester, 0", "bystander, 1"})
    void a_revocation_ends_a_members_grants_on_both_sides(String revoked, int left, @TempDir Path temp)
            throws Exception {
        try (var markets = new TestMarkets(temp)) {
            var provider = markets.add("provider");
            var requester = markets.add("requester");
            var bystander = markets.add("bystander");
            provider.ok("share --cpus 1");
            String id = requester.request("--cpus 1 --for 1h");
            requester.market.retain(id);
            requester.market.awaitGrant(id, TestMarkets.SOON);

            Map.of("provider", provider, "requester", requester, "bystander", bystander)
                    .get(revoked)
                    .revoke();

            assertThat(provider.market.grants()).hasSize(left);
            assertThat(provider.reserved).hasSize(left);
            assertThat(requester.market.grants()).hasSize(left);
            assertThat(requester.market.find(id).orElseThrow().state())
                    .isEqualTo(left == 0 ? RequestStatus.State.WAITING : RequestStatus.State.GRANTED);
        }
    }
}
