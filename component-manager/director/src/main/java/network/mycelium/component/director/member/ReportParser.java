package network.mycelium.component.director.member;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.component.Directive.Resources;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.statement.InstanceCodec;
import network.mycelium.component.director.statement.RoleCodec;
import network.mycelium.component.director.statement.Texts;
import network.mycelium.component.director.statement.Versions;
import network.mycelium.node.status.NodeStatus;
import network.mycelium.node.status.StatusLine;
import network.mycelium.wire.ProtoReader;
import org.osgi.framework.Version;

/// Reads one report into a [NodeState].
final class ReportParser {
    private static final Set<String> LOADED = Set.of(NodeState.ACTIVE, NodeState.FAILED, "QUARANTINED");
    private static final long MAX_NUMBER = 1L << 40;

    private final List<Running> running = new ArrayList<>();
    private final Set<String> roles = new TreeSet<>();
    private final Map<String, String> untaken = new TreeMap<>();
    private final Map<String, String> status = new TreeMap<>();
    private Optional<Instant> maintenance = Optional.empty();
    private long memory;
    private long processors;
    private long leftOut;
    private String problem = "";
    private Offer offer = Offer.NONE;
    private long ledger;
    private Optional<Set<String>> listed = Optional.empty();

    NodeState parse(ProtoReader in) {
        for (int field; (field = in.next()) != 0; ) {
            try {
                read(field, in);
            } catch (IllegalArgumentException e) {
                leaveOut(e.getMessage());
            }
        }
        return new NodeState(
                List.copyOf(running),
                maintenance,
                roles,
                untaken,
                new Resources(within(memory, MAX_NUMBER), (int) within(processors, 1 << 20)),
                Map.copyOf(status),
                (int) within(leftOut, 1 << 20),
                problem,
                offer,
                ledger,
                listed);
    }

    private void read(int field, ProtoReader in) {
        switch (field) {
            case 1 -> running(in.message(), false);
            case 2 -> maintenance = Optional.of(Instant.ofEpochMilli(in.varint()));
            case 3 -> role(in.utf8(), roles);
            case 4 -> memory = in.varint();
            case 5 -> processors = in.varint();
            case 6 -> leftOut = in.varint();
            case 7 -> untaken(in.message());
            case 8 -> status(in.message());
            case 9 -> running(in.message(), true);
            case 10 -> offer = Offer.parse(in.message());
            case 11 -> ledger = in.varint();
            case 12 -> listed = Optional.of(listing(in.message()));
            default -> {}
        }
    }

    private static Set<String> listing(ProtoReader in) {
        Set<String> components = new TreeSet<>();
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1 && components.size() < NodeState.MAX_LISTED) {
                components.add(in.utf8());
            }
        }
        return components;
    }

    private static long within(long number, long most) {
        return Math.clamp(number, 0, most);
    }

    private void leaveOut(String why) {
        if (problem.isEmpty()) {
            problem = why;
        }
    }

    private void role(String name, Set<String> to) {
        if (!RoleCodec.isName(name) || to.size() >= NodeState.MAX_ROLES) {
            leaveOut("invalid role \"%s\", or too many roles".formatted(Texts.shown(name, 60)));
        } else {
            to.add(name);
        }
    }

    private void untaken(ProtoReader in) {
        String[] texts = texts(in, 2);
        if (RoleCodec.isName(texts[0]) && untaken.size() < NodeState.MAX_ROLES) {
            untaken.put(texts[0], Texts.reason(texts[1], NodeState.MAX_REASON));
        } else {
            leaveOut("invalid role \"%s\", or too many roles".formatted(Texts.shown(texts[0], 60)));
        }
    }

    private void status(ProtoReader in) {
        String[] texts = texts(in, 2);
        if (status.size() < NodeStatus.MAX_LINES) {
            status.put(Texts.shown(texts[0], StatusLine.MAX_NAME), Texts.shown(texts[1], StatusLine.MAX_REPORT));
        } else {
            leaveOut("more than %d lines of status".formatted(NodeStatus.MAX_LINES));
        }
    }

    private void running(ProtoReader in, boolean isInstance) {
        String[] texts = {"", "", "", ""};
        int replicas = 1;
        boolean loading = false;
        for (int field; (field = in.next()) != 0; ) {
            if (field <= texts.length) {
                texts[field - 1] = in.utf8();
            } else if (field == 5) {
                replicas = Math.clamp(in.varint(), 1, NodeState.MAX_RUNNING);
            } else if (field == 6) {
                loading = in.varint() != 0;
            }
        }
        if (running.size() >= NodeState.MAX_RUNNING) {
            throw new IllegalArgumentException("more than %d components".formatted(NodeState.MAX_RUNNING));
        }
        if (!isInstance) {
            Versions.checkName(texts[0]);
        } else if (InstanceCodec.Key.parse(texts[0]).instance().isEmpty()) {
            throw new IllegalArgumentException("invalid instance \"%s\"".formatted(texts[0]));
        }
        checkVersion(texts[1], isInstance && NodeState.isPlaced(texts[2]) ? NodeState.ACTIVE : texts[2]);
        String state = loading && !isInstance && texts[2].equals(NodeState.MISSING) ? NodeState.STARTING : texts[2];
        running.add(new Running(texts[0], texts[1], state, Texts.reason(texts[3], NodeState.MAX_REASON), replicas));
    }

    private static void checkVersion(String version, String state) {
        if (LOADED.contains(state)) {
            if (version.length() > Versions.MAX_LENGTH) {
                throw new IllegalArgumentException("a version of %d characters".formatted(version.length()));
            }
            Version.parseVersion(version);
        } else if (NodeState.ROLLOUT.contains(state)) {
            if (Long.parseLong(version) < 0) {
                throw new IllegalArgumentException("a directive of number " + version);
            }
        } else if (!state.equals(NodeState.MISSING) || !version.isEmpty()) {
            throw new IllegalArgumentException("invalid state \"%s\"".formatted(Texts.shown(state, 60)));
        }
    }

    private static String[] texts(ProtoReader in, int count) {
        String[] texts = new String[count];
        Arrays.fill(texts, "");
        for (int field; (field = in.next()) != 0; ) {
            if (field <= count) {
                texts[field - 1] = in.utf8();
            }
        }
        return texts;
    }
}
