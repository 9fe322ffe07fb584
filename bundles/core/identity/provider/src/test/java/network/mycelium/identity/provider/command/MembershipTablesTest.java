package network.mycelium.identity.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.AuditEntry;
import network.mycelium.identity.NetworkIdentity.Deed;
import network.mycelium.libp2p.Host;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MembershipTablesTest {
    @ParameterizedTest
    @EnumSource
    void only_callers_with_standard_access_read_the_arguments_and_errors_of_commands(Access access) throws Exception {
        var deed = new Deed("ann", "key", "command", "job:run a.wasm -- tulip", "failed: no file tulip");
        var identity = Fakes.of(
                NetworkIdentity.class, Map.of("audit", _ -> List.of(new AuditEntry(1, Instant.EPOCH, deed, "00"))));
        Command audit =
                new TestCommands(new MembershipCommands(identity, Fakes.of(Host.class, Map.of()))).command("audit");
        Arguments given = Arguments.parse(audit, List.of(), InputStream.nullInputStream(), Path.of(""));

        String shown = Json.write(MembershipTables.audit(identity, given.givenWith(access)));

        assertThat(shown).contains("ann", "job:run", "failed");
        assertThat(shown.contains("tulip")).isEqualTo(access.compareTo(Access.STANDARD) >= 0);
    }

    @Test
    void the_audit_log_is_paged_and_says_what_is_not_shown() {
        List<AuditEntry> entries = IntStream.rangeClosed(11, 20)
                .mapToObj(n -> new AuditEntry(n, Instant.EPOCH, new Deed("", "", "say", "deed" + n, ""), "00"))
                .toList();
        var shell = new TestCommands(new MembershipCommands(
                Fakes.of(NetworkIdentity.class, Map.of("audit", a -> entries)), Fakes.of(Host.class, Map.of())));

        assertThat(shell.run("network", "audit", "--lines", "3").out())
                .contains("deed18", "deed20", "7 earlier entries are not shown; add --before 18")
                .doesNotContain("deed17");
        assertThat(shell.run("network", "audit", "--before", "13").out())
                .contains("deed11", "deed12", "Entries before 11 were dropped")
                .doesNotContain("deed13");
        assertThat(shell.run("network", "audit", "--lines", "1", "--json").out())
                .startsWith("[{\"number\":20,");
    }
}
