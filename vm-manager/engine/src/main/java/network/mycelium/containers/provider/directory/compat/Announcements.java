package network.mycelium.containers.provider.directory.compat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;

/// Fits this node's replicas into its record. The record cannot grow, because earlier versions would reject it.
///
/// A replica has a registration of its own while there is space, which all versions read. The others are packed.
/// Thread-safe.
public final class Announcements {
    /// The rest is for other bundles, and for a page while it is replaced.
    private static final int BYTES = Directory.MAX_BYTES - (1 << 10);

    private static final int ENTRIES = Directory.MAX_SERVICES - 8;
    private static final int PAGE = 24;

    private final Function<Service, Registration> directory;
    private final List<Entry> separate = new ArrayList<>();
    private final List<Page> pages = new ArrayList<>();

    /// One registration of several replicas.
    private final class Page {
        private final List<Entry> entries = new ArrayList<>();
        private Optional<Registration> registration = Optional.empty();
        private int bytes;

        /// The new registration comes first, so no record ever lacks the replicas that stay.
        void publish() {
            Optional<Service> service = entries.isEmpty()
                    ? Optional.empty()
                    : Optional.of(PackedReplica.encode(
                            entries.stream().map(Entry::state).toList()));
            Optional<Registration> next = service.map(directory);
            registration.ifPresent(Registration::close);
            registration = next;
            bytes = service.map(Announcements::size).orElse(0);
        }
    }

    private final class Entry implements Registration {
        private final Service service;
        private final Optional<PackedReplica> packed;
        private Health health;
        /// Null unless it has a registration of its own.
        private Registration own;
        /// Null unless it is packed.
        private Page page;

        Entry(Service service, Health health) {
            this.service = service;
            this.packed = PackedReplica.of(service);
            this.health = health;
        }

        PackedReplica state() {
            return packed.orElseThrow().ready(health != Health.CRITICAL);
        }

        @Override
        public void health(Health now) {
            synchronized (Announcements.this) {
                health = now;
                if (own != null) {
                    own.health(now);
                } else if (page != null) {
                    page.publish();
                }
            }
        }

        @Override
        public void close() {
            synchronized (Announcements.this) {
                closeOwn();
                if (page != null) {
                    Page left = page;
                    page = null;
                    left.entries.remove(this);
                    left.publish();
                    pages.removeIf(each -> each.registration.isEmpty());
                }
            }
        }

        void closeOwn() {
            if (own != null) {
                own.close();
                own = null;
                separate.remove(this);
            }
        }
    }

    public Announcements(Function<Service, Registration> directory) {
        this.directory = directory;
    }

    /// @throws IllegalStateException if the record is full
    public synchronized Registration register(Service service) {
        var entry = new Entry(service, Health.PASSING);
        if (entry.packed.isPresent() && !fits(size(service))) {
            return packed(entry);
        }
        makeSpace(size(service));
        entry.own = directory.apply(service);
        separate.add(entry);
        return entry;
    }

    /// Announces a replica that runs and is not ready. Earlier versions do not see it.
    ///
    /// @throws IllegalStateException if the record is full
    public synchronized Registration registerUnready(Service service) {
        var entry = new Entry(service, Health.CRITICAL);
        return entry.packed.isPresent() ? packed(entry) : entry;
    }

    private Entry packed(Entry entry) {
        makeSpace(0);
        if (bytes() > BYTES) {
            throw new IllegalStateException(
                    "%s is not announced: this node's record is full. Run fewer replicas on this node."
                            .formatted(entry.service.name()));
        }
        pack(entry);
        return entry;
    }

    private void makeSpace(int bytes) {
        for (int i = separate.size() - 1; i >= 0 && !fits(bytes); i--) {
            Entry entry = separate.get(i);
            if (entry.packed.isPresent()) {
                pack(entry);
                entry.closeOwn();
            }
        }
    }

    private void pack(Entry entry) {
        Page page = pages.stream()
                .filter(each -> each.entries.size() < PAGE)
                .findFirst()
                .orElseGet(Page::new);
        page.entries.add(entry);
        try {
            page.publish();
        } catch (IllegalStateException e) {
            page.entries.remove(entry);
            throw e;
        }
        entry.page = page;
        if (!pages.contains(page)) {
            pages.add(page);
        }
    }

    private boolean fits(int more) {
        return bytes() + more <= BYTES && separate.size() + pages.size() < ENTRIES;
    }

    private int bytes() {
        return separate.stream().mapToInt(entry -> size(entry.service)).sum()
                + pages.stream().mapToInt(page -> page.bytes).sum();
    }

    /// Its size in the record, with the tags and lengths of its fields.
    private static int size(Service service) {
        return 6
                + service.name().length()
                + service.endpoint().length()
                + service.attributes().entrySet().stream()
                        .mapToInt(each -> (each.getValue().length() < 100 ? 6 : 8)
                                + each.getKey().length()
                                + each.getValue().length())
                        .sum();
    }
}
