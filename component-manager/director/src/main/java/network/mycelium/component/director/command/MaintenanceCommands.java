package network.mycelium.component.director.command;

import static java.time.temporal.ChronoUnit.MINUTES;
import static java.time.temporal.ChronoUnit.SECONDS;
import static network.mycelium.node.command.ValueType.duration;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import network.mycelium.component.Director;
import network.mycelium.component.state.DrainParticipant;
import network.mycelium.component.state.DrainParticipant.Remaining;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.Host;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// `node:maintenance` drains the node, and keeps new work off it for a while.
@Component
public final class MaintenanceCommands implements CommandGroup {
    private static final Duration POLL = Duration.ofMillis(250);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Host host;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Director director;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<DrainParticipant> participants = List.of();

    @Override
    public CommandList commands() {
        return CommandList.of(
                "node",
                Command.named("maintenance", "Drain this node and keep new work off it for a while")
                        .alias("drain")
                        .details(
                                "The command waits until all replicas that can move have moved. Without an argument, it shows the state of the drain.")
                        .argument(
                                "[DURATION | off]",
                                duration(MINUTES).or("off"),
                                "How long the maintenance lasts, or off to end it")
                        .option(
                                "--deadline DURATION",
                                duration(SECONDS).orElse("10m"),
                                "How long to wait for the drain before the command fails")
                        .option("--detach", "Return without waiting for the drain")
                        .example("30m --deadline 5m")
                        .example("off")
                        .runs(this::maintain));
    }

    private Object maintain(Arguments a, PrintStream out) throws Exception {
        String duration = a.word(0, "");
        boolean hasDeadline = a.has("--deadline");
        if ((duration.isEmpty() || duration.equals("off")) && (hasDeadline || a.has("--detach"))) {
            throw new UsageException(
                    "Options --deadline and --detach require DURATION, as in `node maintenance 30m --detach`.");
        }
        if (hasDeadline && a.has("--detach")) {
            throw new UsageException("Options --deadline and --detach are mutually exclusive.");
        }
        Director directs = NetworkIdentity.needed(director);
        if (duration.isEmpty()) {
            Host self = host;
            Optional<Instant> until = self == null ? Optional.empty() : MaintenanceLine.until(directs, self);
            return until.map(end -> status(end, "", remaining(directs))).orElse(ended("Not in maintenance."));
        }
        if (duration.equals("off")) {
            directs.maintain(Optional.empty());
            return ended("Maintenance has ended.");
        }
        Duration deadline = a.duration("--deadline");
        Instant end = Instant.now().plus(a.duration("DURATION"));
        directs.maintain(Optional.of(end));
        List<Remaining> left =
                a.has("--detach") ? remaining(directs) : await(directs, deadline, a.has("--json") ? null : out);
        return status(end, " `node maintenance off` ends it.", left);
    }

    private List<Remaining> remaining(Director directs) {
        Optional<List<Remaining>> directed = directs.undrained();
        if (directed.isEmpty()) {
            return List.of();
        }
        List<Remaining> all = new ArrayList<>(directed.get());
        participants.forEach(one -> all.addAll(one.remaining()));
        return all;
    }

    /// Waits until all that can move has moved.
    ///
    /// @param out for progress; null for none
    /// @return what cannot move
    private List<Remaining> await(Director directs, Duration deadline, PrintStream out)
            throws CommandException, InterruptedException {
        long begun = System.nanoTime();
        Set<Remaining> shown = new HashSet<>();
        while (true) {
            List<Remaining> left = remaining(directs);
            if (left.stream().allMatch(Remaining::blocked)) {
                return left;
            }
            if (System.nanoTime() - begun >= deadline.toNanos()) {
                throw new CommandException(
                        1,
                        "The node is not drained after %d s.%s%nThe drain continues; `node maintenance` shows it."
                                .formatted(deadline.toSeconds(), lines(left)));
            }
            if (out != null && System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(1)) {
                left.stream().filter(one -> !one.blocked() && shown.add(one)).forEach(one -> out.println(line(one)));
                out.flush();
            }
            LockSupport.parkNanos(POLL.toNanos());
            if (Thread.interrupted()) {
                throw new InterruptedException("The drain continues; `node maintenance` shows it.");
            }
        }
    }

    private static String line(Remaining one) {
        return "  %s: %s".formatted(one.name(), one.detail());
    }

    private static String lines(List<Remaining> left) {
        return left.stream().map(one -> "\n" + line(one)).collect(Collectors.joining());
    }

    private static Shown ended(String text) {
        return new Shown(text, Map.of("maintenance", Optional.empty(), "drained", false, "remaining", List.of()));
    }

    static Shown status(Instant until, String more, List<Remaining> left) {
        Instant end = until.truncatedTo(SECONDS);
        String drain = left.isEmpty()
                ? "The node is drained."
                : (left.stream().allMatch(Remaining::blocked) ? "These cannot move:" : "The drain is under way:")
                        + lines(left);
        return new Shown(
                "In maintenance until %s.%s\n%s".formatted(end, more, drain),
                Map.of(
                        "maintenance",
                        Optional.of(end),
                        "drained",
                        left.isEmpty(),
                        "remaining",
                        left.stream()
                                .map(one ->
                                        Map.of("name", one.name(), "blocked", one.blocked(), "detail", one.detail()))
                                .toList()));
    }
}
