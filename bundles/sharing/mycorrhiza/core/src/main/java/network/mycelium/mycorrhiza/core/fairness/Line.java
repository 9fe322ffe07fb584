package network.mycelium.mycorrhiza.core.fairness;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.market.Urgency;

/// Orders requests by dominant resource fairness: the group with the smallest weighted dominant share is next, and
/// within it the member with the smallest one. Add the members' usage and requests, then call [#serve] once.
public final class Line {
    /// Durations are upper limits, and usage is metered while a grant runs. Only this much is charged in advance.
    private static final Duration MAX_ADVANCE = Duration.ofHours(1);

    /// Decides on the request whose turn it is.
    @FunctionalInterface
    public interface Server {
        /// @return whether the request got capacity, which then counts against its member
        boolean serve(int request);
    }

    private record Entry(int request, Urgency urgency, long waited, long seniority, Consumption charge) {}

    private static final Comparator<Entry> BY_SENIORITY =
            Comparator.comparingLong((Entry entry) -> -entry.seniority).thenComparingInt(Entry::request);
    private static final Comparator<Account> BY_SHARE = Comparator.comparingDouble((Account account) -> account.key)
            .thenComparing(account -> account.head, BY_SENIORITY);

    /// A member, which has entries, or a group, which has members.
    private static final class Account {
        final Queue<Entry> entries = new PriorityQueue<>(BY_SENIORITY);
        final Queue<Account> members = new PriorityQueue<>(BY_SHARE);
        Consumption used = Consumption.NONE;
        Consumption given = Consumption.NONE;
        Entry head;
        double key;
    }

    private final Consumption capacity;
    private final Instant now;
    private final Map<PeerId, PeerId> groupOf;
    private final Map<PeerId, Account> members = new LinkedHashMap<>();
    private final Map<PeerId, Account> groups = new LinkedHashMap<>();

    /// @param capacity the sum of all offers over any fixed time
    /// @param groups the group of each member; a missing member is its own group
    public Line(Consumption capacity, Instant now, Map<PeerId, PeerId> groups) {
        this.capacity = capacity;
        this.now = now;
        this.groupOf = groups;
    }

    /// Counts a member's history. Sums are rounded, so callers that compare results add in the same order.
    public void addUsage(PeerId member, RecentUsage usage) {
        RecentUsage recent = usage.at(now);
        for (Account account : List.of(member(member), group(member))) {
            account.used = account.used.plus(recent.used());
            account.given = account.given.plus(recent.given());
        }
    }

    /// Counts capacity that a member holds for the remaining time.
    public void addGrant(PeerId member, Amounts amounts, Duration remaining) {
        addUsage(member, new RecentUsage(advance(amounts, remaining), Consumption.NONE, now));
    }

    /// Adds a request.
    ///
    /// @param number identifies the request, and breaks ties
    public void addRequest(int number, PeerId member, ResourceRequest request, Instant since) {
        long waited = Math.max(0, now.toEpochMilli() - since.toEpochMilli());
        long seniority = waited + FairShare.headStart(request.urgency()).toMillis();
        Consumption charge = advance(request.amounts(), request.duration());
        member(member).entries.add(new Entry(number, request.urgency(), waited, seniority, charge));
    }

    /// Passes every request to the server, each when it is first in line.
    public void serve(Server server) {
        members.forEach((id, member) -> enqueue(member, member.entries.peek(), group(id).members));
        Queue<Account> line = new PriorityQueue<>(BY_SHARE);
        groups.values().forEach(group -> enqueue(group, first(group), line));
        while (!line.isEmpty()) {
            Account group = line.remove();
            Account member = group.members.remove();
            Entry entry = member.entries.remove();
            if (server.serve(entry.request)) {
                member.used = member.used.plus(entry.charge);
                group.used = group.used.plus(entry.charge);
            }
            enqueue(member, member.entries.peek(), group.members);
            enqueue(group, first(group), line);
        }
    }

    private static Entry first(Account group) {
        return group.members.isEmpty() ? null : group.members.element().head;
    }

    private void enqueue(Account account, Entry head, Queue<Account> queue) {
        if (head != null) {
            double weight = FairShare.weight(account.used, account.given, capacity);
            account.head = head;
            account.key = account.used.dominantShareOf(capacity) / weight / FairShare.boost(head.urgency, head.waited);
            queue.add(account);
        }
    }

    private Account member(PeerId member) {
        return members.computeIfAbsent(member, _ -> new Account());
    }

    private Account group(PeerId member) {
        return groups.computeIfAbsent(groupOf.getOrDefault(member, member), _ -> new Account());
    }

    private static Consumption advance(Amounts amounts, Duration time) {
        return Consumption.of(amounts, time.compareTo(MAX_ADVANCE) < 0 ? time : MAX_ADVANCE);
    }
}
