package network.mycelium.capsules.provider.capsule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.core.archive.Archive;
import network.mycelium.capsules.core.archive.ArchiveWriter;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.files.Sha256;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The node oak verifies an archive with a capsule of elm.
class TrustAnchorTest {
    private static final PeerId OAK = TestMembers.key("oak").self();
    private static final PeerId ELM = TestMembers.key("elm").self();

    private static Member elm(boolean revoked) {
        return new Member(
                ELM,
                "elm",
                Access.STANDARD,
                List.of(),
                Map.of(),
                ELM,
                Instant.EPOCH,
                Statement.NEVER,
                revoked,
                List.of());
    }

    /// The genesis document of each network is its name.
    private static Network network(String name) {
        return new Network(Sha256.of(name.getBytes(UTF_8)), name, Instant.EPOCH);
    }

    /// @param own null for a node without a network
    private static Signers verifier(String own, boolean revokedHere, boolean revokedInArchive) {
        return new Signers(
                OAK,
                Fakes.of(
                        NetworkIdentity.class,
                        Map.of(
                                "network", _ -> Optional.ofNullable(own).map(TrustAnchorTest::network),
                                "member", _ -> Optional.of(elm(revokedHere)),
                                "verifyMembers",
                                        a -> new NetworkIdentity.ProvenMembers(
                                                network(new String((byte[]) a.getFirst(), UTF_8)),
                                                List.of(elm(revokedInArchive))))));
    }

    /// @param exportedIn the name of a network, or empty
    /// @param genesis null without `--genesis`
    private static TrustAnchor anchor(String exportedIn, Signers verifier, String genesis, Set<PeerId> keys)
            throws Exception {
        var header = new Capsule.Header("", Instant.EPOCH, List.of(), Optional.empty());
        Capsule capsule = CapsuleCodec.sign(TestMembers.key("elm"), header, TestMembers.version("notes", "text"));
        var file = new ByteArrayOutputStream();
        ArchiveWriter.write(capsule.id(), List.of(capsule), exportedIn.getBytes(UTF_8), Optional.empty(), file);
        Archive archive = Archive.read(new ByteArrayInputStream(file.toByteArray()), (_, _, _) -> true);
        return TrustAnchor.of(archive, verifier, Optional.ofNullable(genesis).map(name -> name.getBytes(UTF_8)), keys);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            first |        |        | false | --genesis
            first | second |        | false | another network
            first | first  | second | false | another network
            first | first  | first  | true  | omit --signer
            ''    | first  | first  | false | --signer
            """)
    void an_archive_is_refused_unless_the_user_trusts_its_network(
            String exportedIn, String own, String genesis, boolean namesSigner, String message) {
        assertThatThrownBy(() ->
                        anchor(exportedIn, verifier(own, false, false), genesis, namesSigner ? Set.of(ELM) : Set.of()))
                .isInstanceOf(CapsuleException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "first, false, false, MEMBER",
        "first, true, false, REVOKED",
        "first, false, true, REVOKED",
        "second, true, false, MEMBER",
        "second, false, true, REVOKED"
    })
    void only_a_member_of_the_same_network_applies_revocations_that_the_archive_lacks(
            String own, boolean revokedHere, boolean revokedInArchive, Capsules.Standing standing) throws Exception {
        TrustAnchor anchor = anchor("first", verifier(own, revokedHere, revokedInArchive), "first", Set.of());
        assertThat(anchor.standing(ELM)).isEqualTo(standing);
    }

    @Test
    void the_verifier_itself_is_no_member_of_a_foreign_network() throws Exception {
        assertThat(anchor("first", verifier("second", false, false), "first", Set.of())
                        .standing(OAK))
                .isEqualTo(Capsules.Standing.UNKNOWN);
    }

    @Test
    void the_signer_of_an_archive_without_a_network_counts_only_if_the_user_names_it() throws Exception {
        Signers verifier = verifier("first", false, false);
        assertThat(anchor("", verifier, null, Set.of()).standing(ELM)).isEqualTo(Capsules.Standing.UNKNOWN);
        assertThat(anchor("", verifier, null, Set.of(ELM)).standing(ELM)).isEqualTo(Capsules.Standing.MEMBER);
    }
}
