package network.mycelium.component;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import network.mycelium.component.Directive.Selector;
import network.mycelium.component.Director.NodeReport;

/// The CPU architectures of nodes, named as in OCI images and Kubernetes: `amd64`, `arm64` and `riscv64`. Thread-safe.
public final class Architectures {
    /// The label that each node reports with its architecture. In a selector its value lists one or more architectures,
    /// separated by `|`. An earlier release does not have this label, so such a selector does not select it.
    public static final String LABEL = "mycelium.arch";

    /// The architectures for which there are distributions.
    public static final List<String> SUPPORTED = List.of("amd64", "arm64", "riscv64");

    private Architectures() {}

    /// The architecture of this node.
    public static String here() {
        return normalize(System.getProperty("os.arch"));
    }

    /// Converts the names that `uname -m` prints, such as `aarch64`. Returns any other name unchanged.
    public static String normalize(String name) {
        return switch (name) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            default -> name;
        };
    }

    /// The architecture of a node, also of an earlier release; empty if it is unknown, as for an unreachable node.
    public static String of(NodeReport node) {
        String cpu = node.status().getOrDefault("platform", "").split(" ", 2)[0];
        return node.status().getOrDefault(LABEL, cpu.startsWith("x86-64") ? "amd64" : normalize(cpu));
    }

    /// The same as [#of], but empty instead of the empty string.
    public static Optional<String> find(NodeReport node) {
        return Optional.of(of(node)).filter(name -> !name.isEmpty());
    }

    /// The architectures that a selector requires one of; empty if any will do.
    public static List<String> required(Selector selector) {
        String value = selector.labels().get(LABEL);
        if (value == null) {
            return List.of();
        }
        // The scheduler calls this for each pair of an instance and a node.
        String[] names = value.split("\\|", -1);
        Arrays.setAll(names, i -> normalize(names[i]));
        return List.of(names);
    }

    /// The same selector, which requires one of these architectures; or any, if none is given.
    public static Selector requiring(Selector selector, Collection<String> architectures) {
        if (architectures.isEmpty() && !selector.labels().containsKey(LABEL)) {
            return selector;
        }
        if (architectures.isEmpty() && selector.labels().size() == 1) {
            return new Selector(selector.roles(), Map.of(), selector.least());
        }
        Map<String, String> labels = new HashMap<>(selector.labels());
        labels.compute(
                LABEL, (_, _) -> architectures.isEmpty() ? null : String.join("|", new TreeSet<>(architectures)));
        return new Selector(selector.roles(), labels, selector.least());
    }
}
