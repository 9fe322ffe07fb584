package network.mycelium.identity.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.UsageException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MembershipCommandsTest {
    private static final PeerId SELF = Keys.envelopes(1).self();

    private final List<Member> members = new ArrayList<>();
    private final List<Object> signed = new ArrayList<>();
    private int left;
    private TestCommands shell;

    @BeforeEach
    void begin() {
        var identity = Fakes.of(
                NetworkIdentity.class,
                Map.of(
                        "members",
                        a -> members,
                        "leave",
                        Fakes.doing(nothing -> left++),
                        "relabel",
                        this::sign,
                        "rename",
                        this::sign));
        var commands = new MembershipCommands(
                identity, Fakes.of(Host.class, Map.of("id", a -> SELF, "connections", a -> List.of())));
        commands.statements = Fakes.of(Statements.class, Map.of("waits", a -> false));
        shell = new TestCommands(commands);
        member(1, Access.FULL, false);
    }

    private Statement sign(List<Object> arguments) {
        signed.addAll(arguments);
        return new Statement("member", SELF.toString(), 2, Instant.EPOCH, Statement.NEVER, new byte[0], List.of(SELF));
    }

    private void member(int number, Access access, boolean revoked) {
        PeerId peer = Keys.envelopes(number).self();
        members.add(new Member(
                peer,
                "m" + number,
                access,
                List.of(),
                Map.of("zone", "a", "rack", "1", "os", "linux"),
                SELF,
                Instant.EPOCH,
                Instant.MAX,
                revoked,
                List.of()));
    }

    @Test
    void the_only_operator_leaves_others_only_by_force() {
        member(2, Access.STANDARD, false);
        member(3, Access.FULL, true);
        TestCommands.Answer refused = shell.run("network", "leave");
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("only operator", "other members (1)", "network charter add NAME", "--force");
        assertThat(left).isZero();
        assertThat(shell.run("network", "leave", "--force").exit()).isZero();
        assertThat(left).isOne();
    }

    @Test
    void who_is_alone_or_no_operator_or_one_of_several_just_leaves() {
        assertThat(shell.run("network", "leave").exit()).isZero();
        member(2, Access.FULL, false);
        assertThat(shell.run("network", "leave").exit()).isZero();
        members.removeFirst();
        member(1, Access.STANDARD, false);
        assertThat(shell.run("network", "leave").exit()).isZero();
        assertThat(left).isEqualTo(3);
    }

    @Test
    void labels_are_set_and_removed_and_the_others_stay() {
        assertThat(shell.run("network", "label", "m1").exit()).isEqualTo(UsageException.EXIT);
        assertThat(shell.run("network", "label", "m1", "=b").err()).contains("the key is empty");
        assertThat(shell.run("network", "label", "m1", "--remove", "row").err()).contains("m1 has no label row");
        assertThat(signed).isEmpty();

        assertThat(shell.run("network", "label", "m1", "zone=b,v=1.10", "gpu=no", "--remove", "rack")
                        .err())
                .isEmpty();
        assertThat(signed).containsExactly(SELF, Map.of("zone", "b", "v", "1.10", "gpu", "no", "os", "linux"));
    }

    @Test
    void a_member_is_renamed() {
        assertThat(shell.run("network", "rename", "m1", "oak").out()).contains("in effect");
        assertThat(signed).containsExactly(SELF, "oak");
    }
}
