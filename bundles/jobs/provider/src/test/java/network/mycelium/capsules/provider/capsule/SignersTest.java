package network.mycelium.capsules.provider.capsule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.capsules.Capsules;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignersTest {
    private static final PeerId OAK = TestMembers.key("oak").self();
    private static final PeerId ELM = TestMembers.key("elm").self();
    private static final PeerId LATER_KEY = TestMembers.key("later").self();

    private static Signers knowing(Optional<Member> member) {
        return new Signers(OAK, Fakes.of(NetworkIdentity.class, Map.of("member", _ -> member)));
    }

    @ParameterizedTest
    @CsvSource({
        "FULL, , false, false, MEMBER, elm",
        "STANDARD, , false, false, MEMBER, elm",
        "READ_ONLY, , false, false, UNKNOWN, elm (no standard access)",
        "RESTRICTED, mycelium:guest, false, false, UNKNOWN, elm (guest)",
        "FULL, , true, false, REVOKED, elm (revoked)",
        "RESTRICTED, mycelium:guest, true, false, REVOKED, elm (revoked)",
        "FULL, , false, true, REVOKED, elm (revoked)"
    })
    void only_the_present_key_of_a_member_with_standard_access_counts(
            Access access, String role, boolean revoked, boolean replaced, Capsules.Standing standing, String shown) {
        List<String> roles = Stream.ofNullable(role).toList();
        Signers signers = knowing(Optional.of(new Member(
                replaced ? LATER_KEY : ELM,
                "elm",
                access,
                roles,
                Map.of(),
                ELM,
                Instant.EPOCH,
                Statement.NEVER,
                revoked,
                List.of())));

        assertThat(signers.standing(ELM)).isEqualTo(standing);
        assertThat(signers.describe(ELM)).isEqualTo(shown);
    }

    @Test
    void a_node_without_a_network_counts_only_itself() {
        Signers signers = knowing(Optional.empty());

        assertThat(signers.describe(OAK)).isEqualTo("this node");
        assertThat(signers.describe(ELM)).isEqualTo(ELM + " (not a member)");
    }
}
