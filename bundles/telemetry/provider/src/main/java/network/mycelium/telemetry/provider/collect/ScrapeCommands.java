package network.mycelium.telemetry.provider.collect;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `metrics scrape`. It requires full access, because it makes the node send requests into its own network.
@Component
public final class ScrapeCommands implements CommandGroup {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ScrapeTargets targets;

    @Activate
    public ScrapeCommands(@Reference ScrapeTargets targets) {
        this.targets = targets;
    }

    @Override
    public CommandList commands() {
        ValueType duration = ValueType.duration(ChronoUnit.SECONDS);
        Command add = Command.named("add", "Add an exporter or replace it, and scrape it once")
                .argument("NAME", "A name for the exporter")
                .argument("URL", "HOST:PORT, or an HTTP or HTTPS URL; the default path is /metrics")
                .option("--job JOB", "The label job; by default the name")
                .option("--interval DURATION", duration.between("1s", "1d").orElse("10s"), "Time between two scrapes")
                .option(
                        "--timeout DURATION",
                        duration.between("100ms", "2m"),
                        "Longest time of a scrape; by default 10s, or the interval if that is shorter")
                .option(
                        "--max-samples N",
                        ValueType.integer(1, 100_000).orElse(5000),
                        "A scrape with more samples fails")
                .example("postgres localhost:9187")
                .runs(this::add);
        Command remove = Command.named("remove", "Stop scraping an exporter; its samples stay")
                .alias("rm")
                .argument("NAME", "The name of the exporter")
                .example("postgres")
                .runs(this::remove);
        return CommandList.of(
                "metrics",
                Command.named("scrape", "List, add or remove the Prometheus exporters that this node scrapes")
                        .subcommand(add)
                        .subcommand(Command.named("list", "List the exporters and their last scrapes")
                                .runs(_ -> table(targets.all())))
                        .subcommand(remove)
                        .access(Access.FULL)
                        .answers("[name, job, url, interval seconds:number, state, samples:integer, "
                                + "scraped:time?, problem] | text")
                        .runs(_ -> table(targets.all())));
    }

    private Table add(Arguments a) throws InterruptedException {
        Duration interval = a.duration("--interval");
        Duration usual = interval.compareTo(TIMEOUT) < 0 ? interval : TIMEOUT;
        return table(List.of(targets.add(new ScrapeTarget(
                a.text("NAME"),
                ScrapeTarget.url(a.text("URL")),
                a.option("--job", a.text("NAME")),
                interval,
                a.has("--timeout") ? a.duration("--timeout") : usual,
                a.number("--max-samples")))));
    }

    private String remove(Arguments a) throws InterruptedException {
        targets.remove(a.text("NAME"));
        return "Removed the exporter " + a.text("NAME") + ".";
    }

    private static Table table(List<Scraper> scrapers) {
        Table table = Table.of("name", "job", "url", "interval seconds", "state", "samples", "scraped", "problem");
        for (Scraper scraper : scrapers) {
            Optional<Scraper.Outcome> last = scraper.last();
            long millis = scraper.target.interval().toMillis();
            table.row(
                    scraper.target.name(),
                    scraper.target.job(),
                    scraper.target.url().toString(),
                    BigDecimal.valueOf(millis).divide(BigDecimal.valueOf(1000)),
                    last.map(outcome -> outcome.up() ? "up" : "down").orElse("pending"),
                    last.map(Scraper.Outcome::samples).orElse(0),
                    last.map(outcome -> outcome.time().truncatedTo(ChronoUnit.SECONDS)),
                    last.map(Scraper.Outcome::problem).orElse(""));
        }
        return table;
    }
}
