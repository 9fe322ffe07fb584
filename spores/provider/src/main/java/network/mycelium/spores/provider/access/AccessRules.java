package network.mycelium.spores.provider.access;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.fence.FenceKeys;

/// The access levels that operators require for key prefixes. All rules that match a key apply. A request for a range
/// is denied as a whole if one key of that range would be.
public record AccessRules(List<Rule> rules) {
    /// Where the rules are stored.
    public static final Range KEYS = Range.prefix(SystemKeys.RULES);

    static final String MANAGERS = "managers/";

    private static final List<String> OPERATORS_ONLY = List.of(FenceKeys.PREFIX, MANAGERS);

    /// Every node that runs the component needs these, so no rule applies to them.
    private static final List<String> EXEMPT = List.of(FenceKeys.PREFIX, MANAGERS, "spores/");

    /// A key's rights are also those of the locks and the deadline of that name.
    private static final List<String> NAMESPACES = List.of("", SystemKeys.LOCKS, SystemKeys.EXPIRY);

    /// The least access levels for the keys that begin with a prefix.
    public record Rule(String prefix, Access read, Access write) {
        public Put put() {
            return Put.text(SystemKeys.RULES + prefix, read.text() + " " + write.text());
        }

        /// A rule that this version cannot read leaves its keys to operators.
        static Rule of(KeyValue key) {
            String prefix = key.key().substring(SystemKeys.RULES.length());
            String[] levels = key.text().split(" ", -1);
            return new Rule(prefix, level(levels[0]), level(levels[levels.length - 1]));
        }

        private static Access level(String text) {
            return Stream.of(Access.values())
                    .filter(level -> level.text().equals(text))
                    .findFirst()
                    .orElse(Access.FULL);
        }
    }

    /// @param keys those of [#KEYS]
    public static AccessRules of(List<KeyValue> keys) {
        return new AccessRules(keys.stream().map(Rule::of).toList());
    }

    /// Whether a range has keys that only operators and the component itself write.
    public static boolean isOperatorsOnly(Range range) {
        return OPERATORS_ONLY.stream().anyMatch(prefix -> touches(range, prefix));
    }

    /// Whether no rule applies to any key of a range.
    public static boolean isExempt(Range range) {
        return EXEMPT.stream()
                .flatMap(AccessRules::ranges)
                .anyMatch(all -> all.contains(range.from()) && range.to().compareTo(all.to()) <= 0);
    }

    static Stream<Range> ranges(String prefix) {
        return NAMESPACES.stream().map(namespace -> Range.prefix(namespace + prefix));
    }

    private static boolean touches(Range range, String prefix) {
        return ranges(prefix).anyMatch(all -> SystemKeys.overlap(all, range));
    }

    /// @return why the caller may not read these keys, if so
    public Optional<String> readDenial(Access has, Range range) {
        return denial(has, range, "reading", Rule::read);
    }

    /// @return why the caller may not run this transaction, if so. Both of its branches count
    public Optional<String> denial(Access has, Transaction transaction) {
        Stream<Optional<String>> conditions =
                transaction.conditions().stream().map(condition -> readDenial(has, Range.of(condition.key())));
        Stream<Optional<String>> operations = operations(transaction)
                .map(operation -> operation instanceof Get get
                        ? readDenial(has, get.range())
                        : denial(has, range(operation), "writing", Rule::write));
        return Stream.concat(conditions, operations).flatMap(Optional::stream).findFirst();
    }

    private Optional<String> denial(Access has, Range range, String action, Function<Rule, Access> needed) {
        return rules.stream()
                .filter(rule -> has.compareTo(needed.apply(rule)) < 0 && touches(range, rule.prefix()))
                .findFirst()
                .filter(rule -> !isExempt(range))
                .map(rule ->
                        "%s keys that begin with \"%s\" requires %s access, and the caller has %s: see `spore access`"
                                .formatted(
                                        action,
                                        rule.prefix(),
                                        needed.apply(rule).text(),
                                        has.text()));
    }

    private static Stream<Operation> operations(Transaction transaction) {
        return Stream.concat(transaction.then().stream(), transaction.otherwise().stream());
    }

    static Stream<Operation> writes(Transaction transaction) {
        return operations(transaction).filter(operation -> !(operation instanceof Get));
    }

    static Range range(Operation operation) {
        return switch (operation) {
            case Put put -> Range.of(put.key());
            case Delete delete -> delete.range();
            case Get get -> get.range();
        };
    }
}
