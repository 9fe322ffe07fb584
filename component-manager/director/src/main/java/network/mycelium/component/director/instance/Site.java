package network.mycelium.component.director.instance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Directive;
import network.mycelium.component.Directive.Preference;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.LiveMember;
import network.mycelium.component.director.member.NodeState;

/// One living member while instances are placed. One thread at a time.
final class Site {
    private static final long MIX = 0x9E3779B97F4A7C15L;

    final LiveMember member;
    /// What is placed here so far, the more important first.
    final Reserved placed;
    /// That, and all that runs here now.
    final Reserved taken;
    private final long seed;
    /// What it says of each instance, by key.
    private final Map<String, Running> says = new HashMap<>();
    private long load;

    Site(LiveMember member, int mostInstances) {
        this.member = member;
        this.placed = new Reserved(member.state().offer(), mostInstances);
        this.taken = new Reserved(member.state().offer(), mostInstances);
        this.seed = hash(member.peer());
        for (Running one : member.state().running()) {
            if (one.component().indexOf('/') > 0 && NodeState.isPlaced(one.state())) {
                says.put(one.component(), one);
            }
        }
    }

    /// Whether it has the instance, in whatever state, and can run it.
    boolean holds(String key) {
        Running one = says.get(key);
        return one != null && !one.state().equals(NodeState.UNFIT);
    }

    /// Keys of those that it has, each once whatever else it says of them.
    List<String> held() {
        return says.keySet().stream().filter(this::holds).toList();
    }

    /// How many replicas of the instance it has.
    int replicas(String key) {
        return holds(key) ? says.get(key).replicas() : 0;
    }

    /// Whether its version runs one replica of an instance at most, and no other layout.
    boolean isLegacy() {
        return member.state().offer().legacy();
    }

    boolean isHealthy(String key) {
        Running one = says.get(key);
        return one != null && one.state().equals(NodeState.ACTIVE);
    }

    /// Why it cannot run an instance, by its own experience; empty if it can.
    String unfit(String key) {
        Running one = says.get(key);
        if (one == null || !one.state().equals(NodeState.UNFIT)) {
            return "";
        }
        return one.problem().isEmpty() ? "no reason was reported" : one.problem();
    }

    long share(Directive directive) {
        return member.state().offer().share(directive.needs());
    }

    /// In ten-thousandths of what it offers, by what it says that it runs and what was placed here since.
    long load() {
        return load;
    }

    void load(long more) {
        load += more;
    }

    /// The place that this node is in, among which an instance is spread.
    String place(Directive directive) {
        String label = directive.spread().label();
        return label.isEmpty() ? member.peer() : member.label(label).orElse("");
    }

    /// How much an instance had better run here, from 0 to 100.
    int weight(Directive directive) {
        int most = 0;
        for (Preference one : directive.prefer()) {
            int equals = one.members().indexOf('=');
            boolean fits = equals < 0
                    ? one.members().equals(member.peer())
                    : one.members()
                            .substring(equals + 1)
                            .equals(member.label(one.members().substring(0, equals))
                                    .orElse(null));
            most = fits ? Math.max(most, one.weight()) : most;
        }
        return most;
    }

    /// An order of the nodes that is another one for each instance, and the same wherever it is asked for.
    long draw(long keyHash) {
        long mixed = (seed ^ keyHash) * MIX;
        mixed = (mixed ^ (mixed >>> 32)) * MIX;
        return mixed ^ (mixed >>> 29);
    }

    static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }
}
