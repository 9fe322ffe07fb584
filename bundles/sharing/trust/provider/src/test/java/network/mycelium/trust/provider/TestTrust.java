package network.mycelium.trust.provider;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.provider.Keys;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.storage.Database;
import network.mycelium.storage.provider.JdbiDatabase;
import org.h2.jdbcx.JdbcDataSource;

/// A node's trust over a real database, in a network whose members are said, with a clock that is set.
final class TestTrust {
    final Envelopes self = Keys.envelopes(1);
    final Map<PeerId, Member> members = new LinkedHashMap<>();
    final Database database;
    Instant now = Instant.parse("2026-12-18T00:00:00Z");
    LocalTrust trust;

    final NetworkIdentity identity = Fakes.of(
            NetworkIdentity.class,
            Map.of(
                    "members", a -> List.copyOf(members.values()),
                    "member", a -> Optional.ofNullable(members.get(a.getFirst()))));

    TestTrust(Path folder) {
        var source = new JdbcDataSource();
        source.setURL("jdbc:h2:file:" + folder.resolve("db") + ";DB_CLOSE_DELAY=-1");
        this.database = JdbiDatabase.over(source, "h2");
        restart();
    }

    void restart() {
        trust = new LocalTrust(self, identity, database, new Clock() {
            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }

            @Override
            public Instant instant() {
                return now;
            }
        });
    }

    void pass(Duration time) {
        now = now.plus(time);
    }

    static PeerId peer(int number) {
        return Keys.envelopes(number).self();
    }

    PeerId member(int number, String name, PeerId issuer) {
        PeerId peer = peer(number);
        members.put(
                peer, new Member(peer, name, Access.STANDARD, List.of(), Map.of(), issuer, now, now, false, List.of()));
        return peer;
    }
}
