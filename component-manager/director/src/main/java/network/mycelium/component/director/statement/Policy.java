package network.mycelium.component.director.statement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mycelium.identity.Statement;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// How a component is set for the safety of the network, whatever directives say of it. Who decides a policy decides
/// its rollback plan with it. So to roll back takes no second decision of the same people, and leads to nothing that
/// they did not want.
///
/// @param component its name
/// @param made in milliseconds since 1970; tells it from the same policy made before
/// @param settings by `PID/KEY`; none takes the policy back
/// @param rollback what holds in their place after a rollback
/// @param reason for people
public record Policy(
        String component, long made, Map<String, String> settings, Map<String, String> rollback, String reason) {
    public static final String KIND = "policy";
    public static final int MAX_REASON = 1_000;

    /// @throws IllegalArgumentException if it makes no sense
    public Policy {
        Versions.checkName(component);
        if (made < 1) {
            throw new IllegalArgumentException("A policy requires a creation time");
        }
        for (Map<String, String> each : List.of(settings, rollback)) {
            DirectedSettings.check(each);
            DirectedSettings.checkBounds(each, false);
        }
        checkReason(reason);
        settings = Map.copyOf(settings);
        rollback = Map.copyOf(rollback);
    }

    private static void checkReason(String reason) {
        if (reason.length() > MAX_REASON) {
            throw new IllegalArgumentException("A reason has %d characters at most.".formatted(MAX_REASON));
        }
    }

    public byte[] body() {
        var out = new ProtoWriter().varint(1, made);
        DirectedSettings.write(new TreeMap<>(settings), out, 2);
        DirectedSettings.write(new TreeMap<>(rollback), out, 3);
        return out.text(4, reason).toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    public static Policy of(Statement statement) {
        long made = 0;
        Map<String, String> settings = new TreeMap<>();
        Map<String, String> rollback = new TreeMap<>();
        String reason = "";
        var in = new ProtoReader(statement.body());
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> made = in.varint();
                case 2 -> DirectedSettings.read(in.message(), settings);
                case 3 -> DirectedSettings.read(in.message(), rollback);
                case 4 -> reason = in.utf8();
                default -> {}
            }
        }
        return new Policy(statement.key(), made, settings, rollback, reason);
    }

    /// A policy that holds.
    ///
    /// @param rolledBack why its rollback plan holds in its place; empty if it does not
    public record Held(Policy policy, Optional<String> rolledBack) {
        /// What the component is set to now.
        public Map<String, String> settings() {
            return rolledBack.isPresent() ? policy.rollback() : policy.settings();
        }
    }

    /// Has the rollback plan of one policy hold.
    ///
    /// @param made when that policy was made
    public record Rollback(long made, String reason) {
        public static final String KIND = "policy-rollback";

        /// @throws IllegalArgumentException if it makes no sense
        public Rollback {
            checkReason(reason);
        }

        public byte[] body() {
            return new ProtoWriter().varint(1, made).text(2, reason).toBytes();
        }

        /// @throws IllegalArgumentException if it is none
        public static Rollback of(Statement statement) {
            long made = 0;
            String reason = "";
            var in = new ProtoReader(statement.body());
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> made = in.varint();
                    case 2 -> reason = in.utf8();
                    default -> {}
                }
            }
            return new Rollback(made, reason);
        }
    }
}
