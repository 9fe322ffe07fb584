package network.mycelium.federation.provider.command;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Export;
import network.mycelium.federation.core.Grant;
import network.mycelium.federation.core.Level;
import network.mycelium.federation.core.Limits;
import network.mycelium.federation.provider.agreement.Choices;
import network.mycelium.federation.provider.agreement.OwnAgreement;
import network.mycelium.federation.provider.node.FederationNode;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.ValueType;

/// What the groups of `federation` commands share. They are registered outside a network too, to say what is missing.
abstract class FederationCommandGroup implements CommandGroup {
    static final String SCOPE = "federation";
    static final String NETWORK_HELP = "Name of the agreement, or the other network's ID";
    static final ValueType LEVEL = ValueType.keyword(Level.class);
    static final ValueType EXPORT = ValueType.parsedBy(Export::parse);

    abstract FederationNode federation();

    static CommandBuilder withExports(CommandBuilder command) {
        return command.option(
                        "--export EXPORT...",
                        EXPORT,
                        "What to share: service/NAME[.NAMESPACE], namespace/NAME or cid/CID")
                .option(
                        "--streams N",
                        ValueType.integer(1, Limits.MAX_STREAMS),
                        "Open streams on each bridge, in each direction; 1024 for a new agreement")
                .option(
                        "--bandwidth SIZE",
                        ValueType.SIZE,
                        "Bytes a second on each bridge, in each direction; 0, as for a new agreement, is no limit");
    }

    static CommandBuilder withLife(CommandBuilder command) {
        return command.option(
                "--valid DURATION",
                ValueType.duration(ChronoUnit.DAYS).between("1s", "3650d"),
                "Time until this network's half expires; the default is 90 days");
    }

    static Duration life(Arguments a) {
        return a.has("--valid") ? a.duration("--valid") : Choices.USUAL_LIFE;
    }

    static List<Export> exports(Arguments a, String option) {
        return a.all(option).stream().map(Export::parse).toList();
    }

    static Level level(Arguments a, Level otherwise) {
        return a.has("--level") ? a.get("--level", Level.class) : otherwise;
    }

    static Limits limits(Arguments a, Limits otherwise) {
        return new Limits(
                a.number("--streams", otherwise.streams()),
                a.has("--bandwidth") ? a.size("--bandwidth") : otherwise.bytesPerSecond());
    }

    static List<String> texts(List<?> values) {
        return values.stream().map(Object::toString).toList();
    }

    OwnAgreement agreement(Arguments a) {
        return federation().reader.read().named(a.text("NETWORK"));
    }

    /// Whether the statement that was just signed is in effect, or what it awaits.
    String told(String key) {
        federation().wake();
        return federation().statements.told(Agreement.KIND, key);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NETWORK")
                ? federation().grants().stream().map(Grant::name).toList()
                : List.of();
    }
}
