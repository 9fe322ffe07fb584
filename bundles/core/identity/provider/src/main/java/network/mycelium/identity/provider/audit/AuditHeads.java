package network.mycelium.identity.provider.audit;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.files.AtomicFiles;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The heads of the members' audit logs: how long each is and the hash of its last entry, signed by who keeps it and
/// told to its neighbours. So a log that was rewritten or cut does not agree with what the others heard. Safe from any
/// thread.
public final class AuditHeads {
    private static final Logger LOG = System.getLogger(AuditHeads.class.getName());
    private static final String DOMAIN = "mycelium-audit-head";
    private static final byte[] TYPE = {};
    /// At the bound every second one between the first and the last is forgotten.
    static final int MAX_EACH = 8;
    /// At the bound the one that was not heard for longest is forgotten.
    static final int MAX_MEMBERS = 5_000;

    /// @param envelope as it was signed
    /// @param generation see [RollbackWatch]
    record Head(long number, String hash, long generation, byte[] envelope) {}

    private final AuditLog log;
    private final Envelopes envelopes;
    private final Path file;
    /// Guarded by this.
    private final Map<PeerId, List<Head>> heard = new LinkedHashMap<>();

    private Head own = new Head(0, "", 0, new byte[0]);

    private long generation;
    private boolean changed;

    public AuditHeads(AuditLog log, Envelopes envelopes, Path file) {
        this.log = log;
        this.envelopes = envelopes;
        this.file = file;
        try {
            if (Files.exists(file)) {
                load(new ProtoReader(Files.readAllBytes(file)));
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "{0} is damaged and is ignored: {1}", file, e.getMessage());
        }
    }

    private void load(ProtoReader in) {
        for (int field; (field = in.next()) != 0; ) {
            if (field == 1) {
                byte[] envelope = in.bytes();
                Envelopes.Opened opened = envelopes.open(DOMAIN, envelope);
                add(opened.signer(), head(opened.payload(), envelope));
            }
        }
    }

    /// `AuditHead` of `audit.proto`.
    static byte[] payload(long number, String hash, long generation) {
        ProtoWriter out =
                new ProtoWriter().varint(1, number).bytes(2, HexFormat.of().parseHex(hash));
        return (generation == 0 ? out : out.varint(3, generation)).toBytes();
    }

    static Head head(byte[] payload, byte[] envelope) {
        var in = new ProtoReader(payload);
        long number = 0;
        long generation = 0;
        byte[] hash = new byte[0];
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> number = in.varint();
                case 2 -> hash = in.bytes();
                case 3 -> generation = in.varint();
                default -> {}
            }
        }
        if (number < 1 || hash.length != 32) {
            throw new IllegalArgumentException("The head of an audit log has a number and a hash");
        }
        return new Head(number, HexFormat.of().formatHex(hash), generation, envelope);
    }

    /// This node's, signed; empty while its log is.
    public synchronized byte[] own() {
        AuditLog.Head head = log.lastHead();
        if (head.number() == 0) {
            return new byte[0];
        }
        if (head.number() != own.number || !head.hash().equals(own.hash) || generation != own.generation) {
            byte[] envelope = envelopes.seal(DOMAIN, TYPE, payload(head.number(), head.hash(), generation));
            own = new Head(head.number(), head.hash(), generation, envelope);
        }
        return own.envelope.clone();
    }

    /// Adds a generation to this node's head. It must be on the disk.
    synchronized void generation(long stored) {
        generation = stored;
    }

    /// Takes what a member told; what it did not sign is dropped.
    public void heard(PeerId from, byte[] envelope) {
        if (envelope.length == 0 || isLast(from, envelope)) {
            return;
        }
        try {
            Envelopes.Opened opened = envelopes.open(DOMAIN, envelope);
            if (opened.signer().equals(from)) {
                add(from, head(opened.payload(), envelope));
            }
        } catch (IllegalArgumentException e) {
            LOG.log(Level.DEBUG, "the audit head of {0} is dropped: {1}", from, e.getMessage());
        }
    }

    private synchronized boolean isLast(PeerId from, byte[] envelope) {
        List<Head> known = heard.get(from);
        return known != null && Arrays.equals(known.getLast().envelope, envelope);
    }

    private synchronized void add(PeerId from, Head head) {
        List<Head> known = heard.remove(from);
        if (known == null) {
            known = new ArrayList<>();
        }
        heard.put(from, known);
        if (heard.size() > MAX_MEMBERS) {
            heard.remove(heard.keySet().iterator().next());
        }
        for (int i = 0; i < known.size(); i++) {
            Head same = known.get(i);
            if (same.number == head.number && same.hash.equals(head.hash)) {
                if (head.generation > same.generation) {
                    known.set(i, head);
                    changed = true;
                }
                return;
            }
        }
        if (!known.isEmpty() && head.number <= known.getLast().number) {
            LOG.log(
                    Level.WARNING,
                    "the audit log of {0} was rewritten: it had {1} entries, now it has {2}; run `network"
                            + " audit --check` on that node",
                    from,
                    known.getLast().number,
                    head.number);
        }
        known.add(head);
        changed = true;
        if (known.size() > MAX_EACH) {
            for (int i = known.size() - 2; i > 0; i -= 2) {
                known.remove(i);
            }
        }
    }

    /// What was heard of a member, oldest first.
    synchronized List<byte[]> of(PeerId member) {
        return heard.getOrDefault(member, List.of()).stream()
                .map(Head::envelope)
                .toList();
    }

    /// Reads a head that this node, or one of its former keys, is said to have signed.
    ///
    /// @throws IllegalArgumentException if none of them did
    Head read(List<PeerId> keys, byte[] envelope) {
        Envelopes.Opened opened = envelopes.open(DOMAIN, envelope);
        if (!keys.contains(opened.signer())) {
            throw new IllegalArgumentException("It was signed by " + opened.signer());
        }
        return head(opened.payload(), envelope);
    }

    /// Writes outside the lock, which heartbeats need. One thread at a time.
    public void save() {
        var out = new ProtoWriter();
        synchronized (this) {
            if (!changed) {
                return;
            }
            changed = false;
            heard.values().forEach(all -> all.forEach(head -> out.bytes(1, head.envelope)));
        }
        try {
            AtomicFiles.writePrivate(file, out.toBytes());
        } catch (IOException e) {
            synchronized (this) {
                changed = true;
            }
            LOG.log(Level.WARNING, "{0} cannot be written: {1}", file, e.getMessage());
        }
    }
}
