package network.mycelium.spores.core.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import network.mycelium.spores.core.raft.log.DurableState;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.raft.message.Message;

/// One node whose neighbours and disk are played by the test.
final class Recorder implements Raft.Output {
    record Sent(String to, Message message) {}

    static final RaftConfig CONFIG = RaftConfig.DEFAULT;

    final List<List<JournalRecord>> written = new ArrayList<>();
    final List<Sent> sent = new ArrayList<>();
    final List<Entry> committed = new ArrayList<>();
    final List<Snapshot> restored = new ArrayList<>();
    final List<Long> readable = new ArrayList<>();
    final List<DurableState> diverged = new ArrayList<>();
    boolean removed;
    long position;
    long discarded;
    long now = 10_000;

    /// A node with entries of these terms on its disk.
    Raft node(RaftConfig config, Configuration group, long... terms) {
        List<JournalRecord> journal = new ArrayList<>();
        for (int i = 0; i < terms.length; i++) {
            journal.add(new Entry(i + 1, terms[i], Kind.COMMAND, new byte[10]));
            journal.add(new JournalRecord.Ballot(terms[i], ""));
        }
        DurableState state = DurableState.replay(Snapshot.first(group), journal);
        return new Raft("a", config, state, new Random(1), now, this);
    }

    /// Lets time pass until the node does something of itself.
    void wake(Raft node) {
        now = node.deadline();
        node.tick(now);
        node.flush();
    }

    /// The disk has it all.
    void sync(Raft node) {
        node.flush();
        node.synced(position, now);
        node.flush();
    }

    void receive(Raft node, String from, Message message) {
        node.receive(from, message, now);
        node.flush();
    }

    /// What was sent since the last time.
    List<Message> take() {
        List<Message> messages = sent.stream().map(Sent::message).toList();
        sent.clear();
        return messages;
    }

    <M extends Message> List<M> take(Class<M> type) {
        return take().stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public void persist(List<JournalRecord> records, long last) {
        written.add(records);
        position = last;
    }

    @Override
    public void discard(long last) {
        discarded = last;
    }

    @Override
    public void send(String to, Message message) {
        sent.add(new Sent(to, message));
    }

    @Override
    public void commit(List<Entry> entries) {
        committed.addAll(entries);
    }

    @Override
    public void restore(Snapshot snapshot) {
        restored.add(snapshot);
    }

    @Override
    public void readable(long read) {
        readable.add(read);
    }

    @Override
    public void dropping(DurableState state, boolean isCommitted) {
        if (isCommitted) {
            diverged.add(state);
        }
    }

    @Override
    public void removed() {
        removed = true;
    }

    @Override
    public void changed(Raft.Status status) {}
}
