package network.mycelium.mycorrhiza.provider.market;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.mycorrhiza.core.flows.FlowAnalyzer;
import network.mycelium.mycorrhiza.core.flows.FlowReport;
import network.mycelium.mycorrhiza.core.flows.Transfer;
import network.mycelium.mycorrhiza.core.forecast.DemandForecaster;
import network.mycelium.mycorrhiza.core.forecast.DemandHistory;
import network.mycelium.mycorrhiza.core.forecast.Prediction;
import network.mycelium.mycorrhiza.core.market.PublishedRound;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.ResourceType;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The commands that check a round and analyse the grant logs.
@Component(service = CommandGroup.class)
public final class AnalysisCommands extends MarketCommandGroup {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile NodeMarket running;

    @Override
    NodeMarket market() {
        return NetworkIdentity.needed(running);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                SCOPE,
                Command.named("check-round", "Verify a round of the broker by repeating it on this node")
                        .argument(
                                "[ROUND]",
                                ValueType.integer(1, Long.MAX_VALUE),
                                "The number of the round; the default is the latest with a match")
                        .access(Access.READ_ONLY)
                        .answers("{round:integer, offers:integer, requests:integer, matches:integer,"
                                + " value:integer, bound:integer, provenRatio:number, inputHash}")
                        .example("12")
                        .runs(this::checkRound),
                Command.named("flows", "Show who gave capacity to whom")
                        .option(
                                "--window DURATION",
                                ValueType.duration(ChronoUnit.HOURS)
                                        .between("1s", "9w")
                                        .orElse("24h"),
                                "How far to look back")
                        .access(Access.READ_ONLY)
                        .answers("{total_transfers:integer, most_active_pairs:records,"
                                + " resource_type_distribution:records, transfer_efficiency:number?,"
                                + " bottleneck_nodes:records,"
                                + " optimal_routing_percentage:number?, missing_logs:texts}")
                        .example("--window 7d")
                        .runs(this::flows),
                Command.named("predict", "Show a forecast of the granted capacity, with each method's past error")
                        .option(
                                "--horizon HOURS",
                                ValueType.duration(ChronoUnit.HOURS)
                                        .between("1h", "4w")
                                        .orElse("24h"),
                                "How far to look ahead, in whole hours")
                        .access(Access.READ_ONLY)
                        .answers("{horizon_hours:integer, forecasts:records, reason:text?, missing_logs:texts}")
                        .example("--horizon 48")
                        .runs(this::predict));
    }

    private Shown checkRound(Arguments a) throws MarketException {
        PublishedRound round = market().queries.round(a.has("ROUND") ? a.longNumber("ROUND") : 0);
        List<String> differences = round.check();
        if (!differences.isEmpty()) {
            throw new MarketException("Round %s is wrong. %s".formatted(round.number(), String.join(" ", differences)));
        }
        double ratio = round.bound() == 0 ? 1 : Math.floor(1000.0 * round.value() / round.bound()) / 1000;
        Map<String, Object> facts = fields(
                "round",
                round.number(),
                "offers",
                round.input().offers().size(),
                "requests",
                round.input().requests().size(),
                "matches",
                round.matches().size(),
                "value",
                round.value(),
                "bound",
                round.bound(),
                "provenRatio",
                ratio,
                "inputHash",
                round.inputHash());
        return new Shown(
                "Round %s gives the same result on this node.\n%s"
                        .formatted(round.number(), Table.single(facts).text()),
                facts);
    }

    private Transfer transfer(MarketQueries.PastGrant grant) {
        List<String> types = ResourceTypes.GRANTED.stream()
                .filter(type -> ResourceTypes.includes(type, grant.amounts()))
                .map(ResourceType::key)
                .toList();
        Transfer.Outcome outcome = switch (grant.state()) {
            case ACTIVE -> Transfer.Outcome.RUNNING;
            case COMPLETED -> Transfer.Outcome.COMPLETED;
            case BROKEN -> Transfer.Outcome.BROKEN;
        };
        return new Transfer(
                grant.began(), name(grant.provider()), name(grant.requester()), types, outcome, grant.firstChoice());
    }

    private Table flows(Arguments a) {
        long now = market().clock.millis();
        Duration window = a.duration("--window");
        var analyzer = new FlowAnalyzer(now - window.toMillis(), now);
        MarketQueries.Coverage coverage =
                market().queries.readLogs(now, window, grant -> analyzer.add(transfer(grant)));
        FlowReport report = analyzer.report();
        return Table.single(fields(
                "total_transfers", report.totalTransfers(),
                "most_active_pairs",
                        report.mostActivePairs().stream()
                                .map(pair -> new Shown(
                                        "%s to %s: %s".formatted(pair.provider(), pair.requester(), pair.transfers()),
                                        fields(
                                                "provider",
                                                pair.provider(),
                                                "requester",
                                                pair.requester(),
                                                "transfers",
                                                pair.transfers())))
                                .toList(),
                "resource_type_distribution",
                        report.resourceTypeDistribution().stream()
                                .map(type -> new Shown(
                                        type.resourceType() + ": " + type.transfers(),
                                        fields(
                                                "type",
                                                type.resourceType(),
                                                "transfers",
                                                type.transfers(),
                                                "share",
                                                rounded(type.share()))))
                                .toList(),
                "transfer_efficiency", rounded(report.transferEfficiency()),
                "bottleneck_nodes",
                        report.bottleneckNodes().stream()
                                .map(node -> new Shown(
                                        "%s: %s of %s"
                                                .formatted(node.node(), rounded(node.share()), node.resourceType()),
                                        fields(
                                                "node",
                                                node.node(),
                                                "type",
                                                node.resourceType(),
                                                "transfers",
                                                node.transfers(),
                                                "share",
                                                rounded(node.share()))))
                                .toList(),
                "optimal_routing_percentage", rounded(report.optimalRoutingPercentage()),
                "missing_logs", coverage.missing()));
    }

    private Shown predict(Arguments a) {
        int horizon = a.number("--horizon");
        long now = market().clock.millis();
        List<DemandHistory> histories = ResourceTypes.GRANTED.stream()
                .map(_ -> new DemandHistory(now - GrantLog.RETENTION.toMillis(), now))
                .toList();
        MarketQueries.Coverage coverage = market().queries.readLogs(now, GrantLog.RETENTION, grant -> {
            for (int i = 0; i < ResourceTypes.GRANTED.size(); i++) {
                histories
                        .get(i)
                        .add(
                                grant.began(),
                                grant.ended(),
                                ResourceTypes.quantity(ResourceTypes.GRANTED.get(i), grant.amounts()));
            }
        });
        int recorded = (int) Math.min(
                DemandHistory.MAX_HOURS,
                Duration.ofMillis(now - coverage.since()).toHours());
        Table table = Table.of("type", "unit", "method", "demand", "past_error", "past_error_percent");
        Optional<String> reason = Optional.empty();
        for (int i = 0; i < ResourceTypes.GRANTED.size(); i++) {
            double[] hours = histories.get(i).hourly();
            switch (DemandForecaster.predict(
                    Arrays.copyOfRange(hours, hours.length - recorded, hours.length), horizon)) {
                case Prediction.TooLittleHistory little -> reason = Optional.of(little.reason());
                case Prediction.Forecast forecast -> {
                    add(table, ResourceTypes.GRANTED.get(i), "formula", forecast.formula());
                    add(table, ResourceTypes.GRANTED.get(i), "seasonal naive", forecast.seasonalNaive());
                    add(table, ResourceTypes.GRANTED.get(i), "last value", forecast.lastValue());
                }
            }
        }
        String missing = coverage.missing().stream()
                .map(log -> "\nMissing log of " + log)
                .collect(Collectors.joining());
        return new Shown(
                reason.orElseGet(table::text) + missing,
                fields(
                        "horizon_hours",
                        horizon,
                        "forecasts",
                        table,
                        "reason",
                        reason,
                        "missing_logs",
                        coverage.missing()));
    }

    private static void add(Table table, ResourceType type, String method, Prediction.Estimate estimate) {
        table.row(
                type.key(),
                type.unit(),
                method,
                rounded(estimate.demand()),
                estimate.pastError().map(error -> rounded(error.meanAbsolute())),
                estimate.pastError().flatMap(error -> rounded(error.mape())));
    }
}
