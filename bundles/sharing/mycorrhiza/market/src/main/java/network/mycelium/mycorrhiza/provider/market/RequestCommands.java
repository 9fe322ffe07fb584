package network.mycelium.mycorrhiza.provider.market;

import java.io.PrintStream;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.MarketNode;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The commands of a member that needs capacity.
@Component(service = CommandGroup.class)
public final class RequestCommands extends MarketCommandGroup {
    private static final String REQUEST =
            "id, " + AMOUNTS + ", state, place:integer, grant:text?, provider:text?, result:text?, reason";
    /// How long a new request waits for the broker's first response, which gives a grant, a place or a refusal.
    private static final Duration FIRST_RESPONSE = Duration.ofSeconds(5);
    /// A place in line is no change of state, so nothing signals it.
    private static final Duration PLACE_POLL = Duration.ofMillis(20);
    /// `r-` and four digits, so that a typing error selects no other request.
    private static final int SHORTEST_ID = 6;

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
                withAmounts(Command.named("request", "Submit a request for capacity on one member"))
                        .details("A request waits in line until it is granted, and waits again if its grant breaks.")
                        .option(
                                "--for DURATION",
                                ValueType.duration(ChronoUnit.SECONDS)
                                        .between("1ms", "365d")
                                        .orElse("1h"),
                                "Duration of the grant, or time limit of the job")
                        .option(
                                "--urgency LEVEL",
                                ValueType.keyword(Urgency.class).orElse("normal"),
                                "Priority in line")
                        .option(
                                "--deadline TIME",
                                "Latest start: a delay such as 30m, or a time such as 2030-01-31T18:00:00Z")
                        .option("--max-price PRICE", ValueType.decimal(0, 1000), "Highest acceptable price")
                        .option("--label NAME=VALUE...", ValueType.KEY_VALUE, "A label that the offer requires")
                        .option("--accept MEMBER,...", "The only acceptable providers")
                        .option("--prefer MEMBER,...", "Providers that cost less")
                        .option("--avoid MEMBER,...", "Providers that are never used")
                        .option("--region REGION", "Region whose offers cost less")
                        .option(
                                "--data-size SIZE",
                                ValueType.SIZE_MIB.between("1", "1024T"),
                                "Size of the data that the work reads; a provider without it costs more")
                        .option("--data-on MEMBER,...", "Members that store this data already")
                        .option("--low-power", "Add the power draw of an offer to its cost")
                        .option("--job KIND", "Run a job of this kind in the grant")
                        .option("--input TEXT", "The job's input")
                        .option(
                                "--count N",
                                ValueType.integer(1, MarketNode.MAX_OPEN).orElse(1),
                                "Number of equal requests")
                        .option("--wait", "Wait for the grant, or for the job's result")
                        .access(Access.STANDARD)
                        .usesKey()
                        .answers("{" + REQUEST + "} | [" + REQUEST + "]")
                        .example("--cpus 4 --memory 16384 --for 2h --max-price 2.5")
                        .runs(this::request),
                Command.named("why", "Show why a request waits, or how it ended")
                        .argument("REQUEST", "The ID of a request of this node, or its first characters")
                        .access(Access.READ_ONLY)
                        .answers("{" + REQUEST + "}")
                        .example("r-81f2c04a")
                        .runs(a -> why(a.text("REQUEST"))),
                Command.named("cancel", "End requests of this node and release their grants")
                        .argument("[REQUEST...]", "The IDs of the requests, or their first characters")
                        .option("--all", "End all open requests")
                        .access(Access.STANDARD)
                        .usesKey()
                        .answers("[" + REQUEST + "]")
                        .example("r-81f2c04a")
                        .runs(this::cancel),
                limited(Command.named("requests", "List this node's requests, the open ones first"))
                        .option("--queue", "List the waiting requests of all members, in the order of the line")
                        .access(Access.READ_ONLY)
                        .answers("[%s] | [place:integer, id, member, %s, urgency, waitedSeconds:integer]"
                                .formatted(REQUEST, AMOUNTS))
                        .example("--queue")
                        .runs(a -> cut(a.has("--queue") ? queue() : requests(), a.number("--limit"))));
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        NodeMarket market = running;
        return market == null || !kind.equals("REQUEST")
                ? List.of()
                : market.requests().stream().map(RequestStatus::id).toList();
    }

    private Shown request(Arguments a, PrintStream out) throws MarketException, InterruptedException {
        if (a.has("--input") && !a.has("--job")) {
            throw new UsageException("The option --input requires --job.");
        }
        ResourceRequest request = RequestOptions.parse(this, a);
        Optional<Job> job =
                a.has("--job") ? Optional.of(new Job(a.text("--job"), a.option("--input", ""))) : Optional.empty();
        // An observer sees every end, whereas the market remembers only the latest requests that have ended.
        Map<String, RequestStatus> ended = new ConcurrentHashMap<>();
        var own = new AtomicReference<Predicate<String>>(_ -> true);
        List<RequestStatus> all = new ArrayList<>();
        Optional<String> shortage;
        try (var _ = market().driver.events.observe(status -> {
            if (!status.state().isOpen() && own.get().test(status.id())) {
                ended.put(status.id(), status);
            }
        })) {
            List<String> ids = submit(request, job, a.number("--count"));
            own.set(Set.copyOf(ids)::contains);
            shortage = awaitFirstResponse(ids.getFirst())
                    ? shortage(ids)
                    : market().find(ids.getFirst()).map(status -> TerminalText.block(status.reason()));
            if (a.has("--wait") && !a.has("--json")) {
                shortage.ifPresent(reason -> out.println("Request %s waits. %s".formatted(ids.getFirst(), reason)));
            }
            Predicate<RequestStatus> served = status ->
                    job.isPresent() ? !status.state().isOpen() : status.state() != RequestStatus.State.WAITING;
            for (String id : ids) {
                all.add(market().driver
                        .await(id, served, a.has("--wait") ? ControlLoop.UNTIL_WOKEN : Duration.ZERO)
                        .orElseGet(() -> ended.get(id)));
            }
        }
        for (RequestStatus status : all) {
            if (!status.state().isOpen() && status.state() != RequestStatus.State.COMPLETED) {
                throw new MarketException(all.size() == 1 ? sentence(status) : summary(all) + " " + sentence(status));
            }
        }
        String note = shortage.filter(_ -> all.getFirst().state() == RequestStatus.State.WAITING)
                .map(reason -> " " + reason)
                .orElse("");
        return a.has("--count")
                ? new Shown(summary(all) + note, forPrograms(table(all)))
                : new Shown(sentence(all.getFirst()) + note, forPrograms(row(all.getFirst())));
    }

    /// Cancels the new requests if they are refused.
    private Optional<String> shortage(List<String> ids) throws MarketException {
        try {
            return Shortage.of(market(), ids.getFirst()).map(TerminalText::block);
        } catch (MarketException e) {
            withdraw(ids);
            market().save();
            throw e;
        }
    }

    private void withdraw(List<String> ids) throws MarketException {
        for (String id : ids) {
            if (market().find(id).isPresent()) {
                market().cancel(id);
            }
        }
    }

    /// Submits all requests or none.
    private List<String> submit(ResourceRequest request, Optional<Job> job, int count) throws MarketException {
        int open = market().status().activeRequests();
        if (open + count > MarketNode.MAX_OPEN) {
            throw new MarketException("This node has %s open requests, and the limit is %s. Wait, or cancel some."
                    .formatted(open, MarketNode.MAX_OPEN));
        }
        List<String> ids = new ArrayList<>();
        try {
            while (ids.size() < count) {
                ids.add(market().request(request, job).id());
            }
        } catch (MarketException | IllegalArgumentException e) {
            withdraw(ids);
            throw e;
        }
        market().save();
        return ids;
    }

    /// @return false if the request has neither a place nor another state in time
    private boolean awaitFirstResponse(String id) throws InterruptedException {
        Predicate<RequestStatus> responded =
                status -> status.state() != RequestStatus.State.WAITING || status.place() > 0;
        for (long polls = FIRST_RESPONSE.dividedBy(PLACE_POLL); polls > 0; polls--) {
            if (market().driver
                    .await(id, responded, PLACE_POLL)
                    .map(responded::test)
                    .orElse(true)) {
                return true;
            }
        }
        return false;
    }

    private static String summary(List<RequestStatus> all) {
        Map<RequestStatus.State, Long> counts =
                all.stream().collect(Collectors.groupingBy(RequestStatus::state, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey().text())
                .collect(Collectors.joining(", ", "Requests: ", "."));
    }

    private String sentence(RequestStatus status) {
        String state = switch (status.state()) {
            case WAITING -> status.place() == 0 ? "waits." : "waits, " + ordinal(status.place()) + " in line.";
            case GRANTED ->
                status.grant()
                        .map(grant -> "is granted: %s on %s until %s."
                                .formatted(grant.amounts(), name(grant.provider()), seconds(grant.until())))
                        .orElseThrow();
            case COMPLETED ->
                "is completed." + status.result().map(result -> "\n" + result).orElse("");
            case CANCELLED -> "is cancelled.";
            case FAILED, EXPIRED -> status.state().text() + ". " + status.reason();
        };
        return TerminalText.block("Request " + status.id() + " " + state);
    }

    static String ordinal(int number) {
        int digit = number % 100 / 10 == 1 ? 0 : number % 10;
        return number + (digit == 1 ? "st" : digit == 2 ? "nd" : digit == 3 ? "rd" : "th");
    }

    private RequestStatus named(String command, String prefix) throws MarketException {
        List<RequestStatus> found = market().requests().stream()
                .filter(status -> prefix.length() >= SHORTEST_ID && status.id().startsWith(prefix))
                .toList();
        if (found.size() > 1) {
            throw new MarketException(
                    "%s requests start with %s. Give more of the ID.".formatted(found.size(), prefix));
        }
        return found.stream().findFirst().orElseThrow(() -> notOwn(command, prefix));
    }

    /// Names the member that has the request, if this node serves it or the broker has it in line.
    private MarketException notOwn(String command, String prefix) {
        MarketException unknown = MarketDriver.unknown(prefix);
        if (prefix.length() < SHORTEST_ID) {
            return unknown;
        }
        Map<String, PeerId> owners = new TreeMap<>();
        market().grants().forEach(grant -> owners.put(grant.request(), grant.requester()));
        try {
            market().queries.view().queue().forEach(waiting -> owners.put(waiting.id(), waiting.requester()));
        } catch (MarketException e) {
            unknown.addSuppressed(e);
        }
        String advice = owners.entrySet().stream()
                .filter(owner -> owner.getKey().startsWith(prefix))
                .map(owner -> "Request %1$s belongs to %2$s. Run `market %3$s %1$s` on %2$s."
                        .formatted(owner.getKey(), name(owner.getValue()), command))
                .collect(Collectors.joining("\n"));
        return advice.isEmpty() ? unknown : new MarketException(TerminalText.block(advice));
    }

    private Shown why(String id) throws MarketException {
        RequestStatus status = named("why", id);
        return new Shown(
                status.state() == RequestStatus.State.WAITING ? TerminalText.block(status.reason()) : sentence(status),
                forPrograms(row(status)));
    }

    private Shown cancel(Arguments a) throws MarketException {
        if (a.has("--all") == a.has("REQUEST")) {
            throw new UsageException("Name the requests to end, or give --all.");
        }
        List<RequestStatus> chosen = new ArrayList<>();
        for (String id : a.all("REQUEST")) {
            chosen.add(named("cancel", id));
        }
        if (a.has("--all")) {
            market().requests().stream()
                    .filter(status -> status.state().isOpen())
                    .forEach(chosen::add);
        }
        List<RequestStatus> after = market().driver.call(node -> {
            List<RequestStatus> results = new ArrayList<>();
            for (RequestStatus status : chosen) {
                results.add(node.find(status.id()).isPresent() ? node.cancel(status.id()) : status);
            }
            return results;
        });
        market().save();
        String text = after.isEmpty()
                ? "This node has no open request."
                : after.size() == 1 ? sentence(after.getFirst()) : summary(after);
        return new Shown(text, forPrograms(table(after)));
    }

    private Map<String, Object> row(RequestStatus status) {
        return fields(
                "id",
                status.id(),
                "amounts",
                shown(status.request().amounts()),
                "state",
                status.state().text(),
                "place",
                new Shown(status.place() == 0 ? "" : Integer.toString(status.place()), status.place()),
                "grant",
                status.grant().map(Grant::id),
                "provider",
                status.grant().map(grant -> name(grant.provider())),
                "result",
                status.result(),
                "reason",
                status.reason());
    }

    private Table table(List<RequestStatus> all) {
        Table table = Table.of("id", "amounts", "state", "place", "grant", "provider", "result", "reason");
        all.forEach(status -> table.row(row(status).values().toArray()));
        return table;
    }

    private Table requests() {
        List<RequestStatus> all = market().requests();
        List<RequestStatus> ordered = new ArrayList<>(
                all.stream().filter(status -> status.state().isOpen()).toList());
        ordered.addAll(all.reversed().stream()
                .filter(status -> !status.state().isOpen())
                .toList());
        return table(ordered);
    }

    private Table queue() throws MarketException {
        Table table = Table.of("place", "id", "member", "amounts", "urgency", "waitedSeconds");
        market().queries
                .view()
                .queue()
                .forEach(waiting -> table.row(
                        waiting.place(),
                        waiting.id(),
                        name(waiting.requester()),
                        shown(waiting.amounts()),
                        waiting.urgency().name().toLowerCase(Locale.ROOT),
                        new Shown(
                                OfferCommands.time(waiting.waited()),
                                waiting.waited().toSeconds())));
        return table;
    }
}
