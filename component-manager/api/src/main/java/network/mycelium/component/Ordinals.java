package network.mycelium.component;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.mycelium.component.Directive.Spread;
import network.mycelium.component.Directive.State.Home;

/// Derives the instances of a directive whose layout is [ReplicaLayout#ORDINALS]. Every node derives the same ones,
/// places each like any other instance, and changes their settings one at a time.
public final class Ordinals {
    private static final Pattern SUFFIX = Pattern.compile("\\.\\d+");

    private Ordinals() {}

    /// The directive of each ordinal from 0, or the given directive alone if it has another layout.
    public static List<Directive> expand(Directive directive) {
        return directive.spread().layout() == ReplicaLayout.ORDINALS
                ? IntStream.range(0, directive.count())
                        .mapToObj(ordinal -> of(directive, ordinal))
                        .toList()
                : List.of(directive);
    }

    /// The directive of the instance `INSTANCE.ORDINAL`. Its factory configurations are renamed likewise.
    public static Directive of(Directive whole, int ordinal) {
        String instance = whole.instance() + "." + ordinal;
        Map<String, String> settings = new HashMap<>();
        whole.settings()
                .forEach((key, value) ->
                        settings.put(key.replace("~" + whole.instance() + "/", "~" + instance + "/"), value));
        List<Home> homes = whole.state().homes().stream()
                .filter(home -> home.replica() == ordinal)
                .map(home -> new Home(0, home.peer(), home.generation(), home.start()))
                .toList();
        Spread spread = whole.spread();
        return whole.toBuilder()
                .count(1)
                .settings(settings)
                .instance(instance)
                .spread(new Spread(spread.label(), spread.most(), spread.perNode(), ReplicaLayout.ONE_ORDINAL))
                .state(whole.state().with(homes))
                .build();
    }

    /// The key of the signed directive that a directive is, or is derived from.
    public static String signedKey(Directive directive) {
        String key = directive.key();
        return directive.spread().layout() == ReplicaLayout.ONE_ORDINAL ? key.substring(0, key.lastIndexOf('.')) : key;
    }

    /// Whether a key is that of a signed directive, or of one of its ordinals.
    public static boolean covers(Directive signed, String key) {
        String whole = signed.key();
        return signed.spread().layout() == ReplicaLayout.ORDINALS
                ? key.startsWith(whole)
                        && SUFFIX.matcher(key.substring(whole.length())).matches()
                : key.equals(whole);
    }
}
