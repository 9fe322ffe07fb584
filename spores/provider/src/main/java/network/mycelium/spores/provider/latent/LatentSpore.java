package network.mycelium.spores.provider.latent;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.SeedSpores;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import network.mycelium.spores.core.latent.Author;
import network.mycelium.spores.core.latent.LatentRecord;
import network.mycelium.spores.core.latent.LatentRecord.Offer;
import network.mycelium.spores.core.latent.SignedRecord;
import network.mycelium.spores.provider.latent.KeptRecords.Change;
import network.mycelium.support.loop.ControlLoop;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// The latent spore: what all members tell of themselves, and what this one tells. It is there while the node
/// belongs to a network. Thread-safe.
@Component(service = LatentSpore.class, immediate = true, configurationPid = "network.mycelium.spores")
public final class LatentSpore {
    /// What a client keeps of answers.
    private static final int CACHED = 1_000;

    /// Of the settings of this bundle.
    @interface Config {
        /// Members whose records this node keeps. With 0 it is a client: it asks others who offers what.
        int records() default 10_000;
    }

    /// Told of what others go by. It must not block.
    public interface Listener {
        /// What a member offers now; nothing once its record ended.
        void offers(PeerId member, List<Offer> offers);

        /// A member came or went: [LatentSpore#living] has changed.
        void livingChanged();
    }

    private static final Duration LOOK = Duration.ofSeconds(1);
    /// Neighbours that go at the same time answer no more.
    private static final Duration LEAVE_TIMEOUT = Duration.ofMillis(500);
    /// News that come close together go together.
    private static final Duration GATHER = Duration.ofMillis(50);

    private final Host host;
    private final PeerId self;
    private final Members members;
    private final Envelopes envelopes;
    private final KeptRecords records;
    private final LatentExchange exchange;
    private final Comparisons comparisons;
    private final OwnFacts facts;
    /// Null on a node that keeps records itself.
    private final HomeClient client;

    private final ControlLoop loop = ControlLoop.adaptive("latent spore", LOOK, this::look);
    /// Guarded by itself.
    private final Author author = new Author();

    private volatile Supplier<List<Offer>> offers = List::of;
    private volatile Listener listener;
    private volatile Set<PeerId> living;
    private boolean gathered;
    private long refreshed = KeptRecords.now() - LOOK.toMillis();
    private AutoCloseable presence;
    private AutoCloseable connections;

    @Activate
    public LatentSpore(
            @Reference Host host,
            @Reference Envelopes envelopes,
            @Reference NetworkIdentity identity,
            @Reference Presence presence,
            @Reference SeedSpores seeds,
            @Reference Resources resources,
            Config config) {
        this(
                host,
                envelopes,
                Members.of(identity, presence, seeds),
                resources::usage,
                InstantSource.system(),
                config.records());
    }

    LatentSpore(
            Host host,
            Envelopes envelopes,
            Members members,
            Supplier<Map<Resource, Resources.Usage>> reserved,
            InstantSource clock,
            int max) {
        this.self = host.id();
        this.members = members;
        this.living = members.living();
        this.envelopes = envelopes;
        this.records = new KeptRecords(max > 0 ? max : CACHED, envelopes, members, clock, this::changed);
        this.exchange = new LatentExchange(host, envelopes, members, records, max > 0);
        this.comparisons = new Comparisons(host, exchange);
        this.client = max > 0 ? null : new HomeClient(self, members, records, exchange);
        this.facts = new OwnFacts(host, members, records, reserved);
        this.host = host;
    }

    @Activate
    void start() {
        presence = members.listen(this::memberCameOrWent);
        connections = host.listen(client == null ? comparisons : client);
        loop.start();
    }

    /// What this node offers from now on is told at once, and after many changes a few seconds later.
    ///
    /// @param current what it offers whenever that is asked
    /// @param told called with what is known by now, then with changes
    public void serve(Supplier<List<Offer>> current, Listener told) {
        offers = current;
        listener = told;
        records.each(one -> told.offers(one.author(), one.record().offers()));
        offersChanged();
    }

    public void offersChanged() {
        loop.wake();
    }

    public PeerId self() {
        return self;
    }

    /// Where its answers come from, if it is a client that asks others.
    public Optional<String> source() {
        return Optional.ofNullable(client).map(HomeClient::last);
    }

    /// Sees that what is known of a service is the present state, as far as that can be: a client asks others,
    /// for three seconds at most.
    public void lookUp(String service) {
        if (client != null) {
            client.ask(service);
        }
    }

    Members members() {
        return members;
    }

    /// Who is heard, also this node.
    public Set<PeerId> living() {
        return living;
    }

    /// How old what it says of the others may be; empty if it never compared it with any of them.
    public Optional<Duration> age() {
        return living.size() < 2 ? Optional.of(Duration.ZERO) : comparisons.age();
    }

    public KeptRecords records() {
        return records;
    }

    private void memberCameOrWent() {
        Set<PeerId> now = members.living();
        if (!now.equals(living)) {
            living = now;
            comparisons.soon();
            Optional.ofNullable(client).ifPresent(HomeClient::memberCame);
            Optional.ofNullable(listener).ifPresent(Listener::livingChanged);
        }
    }

    /// Called with the records locked.
    private void changed(List<Change> changes) {
        for (Change change : changes) {
            change.record().ifPresent(record -> {
                exchange.pass(record, change.from());
                if (record.author().equals(self) && !change.from().equals(self)) {
                    synchronized (author) {
                        author.heard(record.record());
                    }
                }
            });
            Optional.ofNullable(listener)
                    .ifPresent(told -> told.offers(
                            change.author(),
                            change.record().map(one -> one.record().offers()).orElse(List.of())));
        }
        loop.wake();
    }

    /// Sends the news that gathered during the wait, then looks for more.
    private Duration look() {
        if (gathered) {
            gathered = false;
            exchange.flush();
            if (client == null) {
                comparisons.look();
            }
        }
        memberCameOrWent();
        if (KeptRecords.now() - refreshed >= LOOK.toMillis()) {
            refreshed = KeptRecords.now();
            records.refresh(living);
        }
        say();
        gathered = true;
        return exchange.hasNews() ? GATHER : LOOK;
    }

    private void say() {
        LatentRecord now = facts.look(offers.get());
        Optional<LatentRecord> news;
        synchronized (author) {
            news = author.say(now, KeptRecords.now(), records.clock());
        }
        news.ifPresent(this::sign);
    }

    private void sign(LatentRecord record) {
        records.take(List.of(SignedRecord.sign(record, envelopes).told()), self);
    }

    /// Tells the neighbours that this node offers nothing any more: it may live on without its spores.
    @Deactivate
    void stop() throws Exception {
        loop.close();
        presence.close();
        connections.close();
        loop.join(LOOK);
        LatentRecord last = facts.look(List.of());
        synchronized (author) {
            last = author.last(last, records.clock());
        }
        sign(last);
        exchange.flushAndWait(LEAVE_TIMEOUT);
        exchange.close();
    }
}
