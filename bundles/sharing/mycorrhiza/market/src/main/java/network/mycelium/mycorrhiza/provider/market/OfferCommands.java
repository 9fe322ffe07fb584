package network.mycelium.mycorrhiza.provider.market;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.mycorrhiza.market.DailyHours;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.MarketException;
import network.mycelium.mycorrhiza.market.MarketStatus;
import network.mycelium.mycorrhiza.market.MemberUsage;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.provider.market.host.AmountTexts;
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

/// The commands of an owner, and the lists of offers, grants and usage.
@Component(service = CommandGroup.class)
public final class OfferCommands extends MarketCommandGroup {
    private static final String OFFER = "member, shared:record, sharedText, free:record, freeText, price:number, hours,"
            + " zone, region, labels:record, speed:number, jobKinds:texts, state";
    private static final String USAGE_UNITS = """

            GAVE and USED add up the durations of grants, whatever their size, in seconds (s) or hours (h).
            SHARE is the member's largest fraction of the recent use of any resource, from 0 to 1.""";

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
                withAmounts(Command.named("share", "Offer spare capacity to the other members"))
                        .details("The offer replaces the earlier one and survives a restart.")
                        .option(
                                "--price PRICE",
                                ValueType.decimal(0, 1000).orElse(1),
                                "Price, where 1 is usual and 0 is free")
                        .option("--hours FROM-TO", ValueType.TEXT.orElse("always"), "Daily hours, such as 19:00-07:00")
                        .option(
                                "--zone ZONE",
                                ValueType.parsedBy(OfferCommands::zone),
                                "Time zone of the hours; the default is the host's")
                        .option("--when-idle", "Share only while other programs use little CPU time")
                        .option("--not-on-battery", "Share only on mains power")
                        .option("--label NAME=VALUE...", ValueType.KEY_VALUE, "A label that requests can require")
                        .option("--region REGION", "Where this node is")
                        .option(
                                "--watts N",
                                ValueType.integer(0, 1_000_000).orElse(0),
                                "Power draw of the offer in use")
                        .option("--prefer MEMBER,...", "Members whose requests cost less here")
                        .usesKey()
                        .answers("{" + OFFER + "}")
                        .example("--cpus 4 --memory 8192 --hours 19:00-07:00 --when-idle --not-on-battery")
                        .runs(this::share),
                Command.named("unshare", "Remove this node's offer and end its grants")
                        .answers("text")
                        .runs(a -> {
                            market().unshare();
                            return "This node shares nothing.";
                        }),
                Command.named("pause", "Pause sharing and end this node's grants at once")
                        .answers("text")
                        .runs(a -> {
                            market().pause();
                            return "Paused. `market resume` shares again.";
                        }),
                Command.named("resume", "Resume sharing after a pause")
                        .answers("text")
                        .runs(a -> {
                            market().resume();
                            return "Resumed. This node is "
                                    + state(market().status().offer().orElseThrow()) + ".";
                        }),
                Command.named("offers", "List the offers of all members")
                        .access(Access.READ_ONLY)
                        .answers("[" + OFFER + "]")
                        .runs(a -> offers()),
                limited(Command.named("grants", "List the grants that this node holds or provides"))
                        .option("--all", "Include the grants that have ended, the newest first")
                        .access(Access.READ_ONLY)
                        .answers("[id, request, requester, provider, %s, state, since:time, until:time, reason]"
                                .formatted(AMOUNTS))
                        .example("--all")
                        .runs(this::grants),
                Command.named("types", "List the resource types, and the commands that share and obtain each")
                        .access(Access.READ_ONLY)
                        .answers("[type, unit, mechanism, share, obtain]")
                        .runs(a -> ResourceTypes.table()),
                Command.named("usage", "Show what each member gave and used, by signed receipts")
                        .access(Access.READ_ONLY)
                        .answers("[member, gaveSeconds:number, usedSeconds:number, share:number]")
                        .runs(a -> usage()),
                Command.named("status", "Show the broker, and this node's offer, requests and grants")
                        .access(Access.READ_ONLY)
                        .answers("{broker:text?, members:integer, active_requests:integer, active_offers:integer,"
                                + " active_grants:integer, offer:text?}")
                        .runs(a -> status()));
    }

    private static ZoneId zone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("expected a time zone such as Europe/Oslo or UTC", e);
        }
    }

    private Shown share(Arguments a) throws MarketException {
        ZoneId zone = a.has("--zone") ? a.get("--zone", ZoneId.class) : ZoneId.systemDefault();
        var terms = new OfferTerms(
                amounts(a),
                Price.of(a.decimal("--price")),
                DailyHours.parse(a.text("--hours"), zone),
                a.has("--when-idle"),
                a.has("--not-on-battery"),
                a.pairs("--label"),
                a.option("--region", ""),
                a.number("--watts"),
                members(a, "--prefer"));
        OfferStatus offer = market().share(terms);
        String when = terms.hours().isAlways() ? "" : " from " + terms.hours().from();
        String next = market().isPaused()
                ? "Sharing is paused until `market resume`."
                : "`market pause` takes them back at once.";
        return new Shown("Shared%s: %s. %s".formatted(when, terms.amounts(), next), forPrograms(row(offer)));
    }

    private static String state(OfferStatus offer) {
        return offer.unavailable().isEmpty() ? "available" : offer.unavailable();
    }

    private static Shown free(OfferStatus offer) {
        return new Shown(AmountTexts.partOf(offer.free(), offer.terms().amounts()), offer.free());
    }

    private Map<String, Object> row(OfferStatus offer) {
        OfferTerms terms = offer.terms();
        return fields(
                "member",
                name(offer.provider()),
                "shared",
                shown(terms.amounts()),
                "free",
                free(offer),
                "price",
                terms.price().value(),
                "hours",
                terms.hours().toString(),
                "zone",
                terms.hours().zone().getId(),
                "region",
                terms.region(),
                "labels",
                terms.labels(),
                "speed",
                rounded(offer.speed()),
                "jobKinds",
                new TreeSet<>(offer.jobKinds()),
                "state",
                state(offer));
    }

    private Shown offers() throws MarketException {
        Table table = Table.of("member", "shared", "free", "price", "hours", "speed", "jobs", "labels", "state");
        List<Map<String, Object>> data = new ArrayList<>();
        List<OfferStatus> all = new ArrayList<>(market().offers());
        all.sort(Comparator.comparing(offer -> name(offer.provider())));
        for (OfferStatus offer : all) {
            OfferTerms terms = offer.terms();
            DailyHours hours = terms.hours();
            table.row(
                    name(offer.provider()),
                    terms.amounts(),
                    free(offer).text(),
                    terms.price(),
                    hours.isAlways() ? hours : hours + " " + hours.zone(),
                    rounded(offer.speed()),
                    new TreeSet<>(offer.jobKinds()),
                    terms.labels().entrySet(),
                    state(offer));
            data.add(forPrograms(row(offer)));
        }
        return new Shown(table.text(), data);
    }

    private Shown grants(Arguments a) {
        int limit = a.number("--limit");
        Table table =
                Table.of("id", "request", "requester", "provider", "amounts", "state", "since", "until", "reason");
        for (Grant grant : a.has("--all") ? market().driver.history.newest(limit + 1) : market().grants()) {
            table.row(
                    grant.id(),
                    grant.request(),
                    name(grant.requester()),
                    name(grant.provider()),
                    shown(grant.amounts()),
                    grant.state().text(),
                    seconds(grant.since()),
                    seconds(grant.until()),
                    grant.reason());
        }
        return cut(table, limit);
    }

    private Shown usage() throws MarketException {
        Table text = Table.of("member", "gave", "used", "share");
        Table data = Table.of("member", "gaveSeconds", "usedSeconds", "share");
        List<MemberUsage> all = new ArrayList<>(market().usage());
        all.sort(Comparator.comparing(usage -> name(usage.member())));
        for (MemberUsage usage : all) {
            String member = name(usage.member());
            text.row(member, time(usage.gave()), time(usage.used()), String.format(Locale.ROOT, "%.2f", usage.share()));
            data.row(member, usage.gave().toMillis() / 1000.0, usage.used().toMillis() / 1000.0, usage.share());
        }
        return new Shown(all.isEmpty() ? text.text() : text.text() + USAGE_UNITS, data);
    }

    static String time(Duration duration) {
        double seconds = duration.toMillis() / 1000.0;
        return seconds < 360
                ? String.format(Locale.ROOT, "%.1f s", seconds)
                : String.format(Locale.ROOT, "%.1f h", seconds / 3600);
    }

    private Table status() {
        MarketStatus status = market().status();
        return Table.single(fields(
                "broker",
                status.broker().map(this::name),
                "members",
                market().members().order().size(),
                "active_requests",
                status.activeRequests(),
                "active_offers",
                status.activeOffers(),
                "active_grants",
                status.activeGrants(),
                "offer",
                status.offer().map(offer -> offer.terms().amounts() + ": " + state(offer))));
    }
}
