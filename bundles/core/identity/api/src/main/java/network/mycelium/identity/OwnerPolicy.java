package network.mycelium.identity;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import network.mycelium.node.command.Access;
import network.mycelium.node.text.TextFile;

/// What the owner of a host lets the network do there, from the file [#FILE]. Only someone with access to the host's
/// files can change it. With a policy, the node loads only bundles of its installed distribution, and ignores directed
/// settings. Without the file there are no limits.
///
/// @param components those that the network may direct to this node
/// @param lends whether the node loads what lending capacity requires
/// @param commands the highest access of remote commands and orders: `RESTRICTED` for none, or `READ_ONLY`. More would
///     let the caller replace the file
/// @param problem why the file is invalid, in which case the policy permits only `nat`; otherwise empty
/// @since 3.13
public record OwnerPolicy(Set<String> components, boolean lends, Access commands, String problem) {
    /// The file, relative to the node's home.
    public static final String FILE = "config/owner-policy";

    private static final Set<String> FOR_LENDING = Set.of("ipfs", "jobs", "market", "wasm");

    /// A node behind a router cannot be a member without it.
    private static final String NAT = "nat";

    /// The list is a line of the node's report.
    private static final int MAX_LIST = 200;

    /// Copies and sorts the components.
    public OwnerPolicy {
        components = Collections.unmodifiableSet(new TreeSet<>(components));
    }

    /// Reads the policy of a node.
    ///
    /// @return empty only if the file certainly does not exist
    public static Optional<OwnerPolicy> read(Path home) {
        Path file = home.resolve(FILE);
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(TextFile.read(file)));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(new OwnerPolicy(Set.of(), false, Access.RESTRICTED, reason(e)));
        }
    }

    /// These two exceptions have only the path as their message.
    private static String reason(Exception failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "it is a link to a file that does not exist";
            case AccessDeniedException _ -> "the node's user may not read it";
            default -> String.valueOf(failure.getMessage());
        };
    }

    private static OwnerPolicy parse(String text) {
        Map<String, String> values = new HashMap<>();
        for (String line : text.lines().map(one -> one.split("#", 2)[0].strip()).toList()) {
            String[] parts = line.split("\\s*=\\s*", 2);
            if (!line.isEmpty()
                    && (parts.length < 2
                            || !List.of("components", "lend", "commands").contains(parts[0])
                            || values.put(parts[0], parts[1]) != null)) {
                throw invalid("line", line, "components, lend or commands, each once, as KEY = VALUE");
            }
        }
        return new OwnerPolicy(
                components(values.getOrDefault("components", "")),
                choice(values, "lend", "false", "true"),
                choice(values, "commands", "none", "read-only") ? Access.READ_ONLY : Access.RESTRICTED,
                "");
    }

    private static Set<String> components(String list) {
        Set<String> names = new TreeSet<>(List.of(list.split("[,\\s]+", -1)));
        names.remove("");
        if (!list.matches("[\\w.,\\s-]*") || String.join(" ", names).length() > MAX_LIST) {
            throw invalid("components", list, "names of components, with at most %d characters".formatted(MAX_LIST));
        }
        return names;
    }

    private static boolean choice(Map<String, String> values, String key, String no, String yes) {
        String value = values.getOrDefault(key, no);
        if (!value.equals(no) && !value.equals(yes)) {
            throw invalid(key, value, no + " or " + yes);
        }
        return value.equals(yes);
    }

    private static IllegalArgumentException invalid(String what, String value, String expected) {
        return new IllegalArgumentException("invalid %s \"%s\": expected %s".formatted(what, value, expected));
    }

    /// Whether a component may be loaded on this node, for the network or for the owner.
    public boolean permits(String component) {
        return components.contains(component) || component.equals(NAT) || (lends && FOR_LENDING.contains(component));
    }
}
