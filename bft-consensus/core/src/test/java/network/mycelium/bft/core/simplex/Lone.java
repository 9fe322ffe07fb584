package network.mycelium.bft.core.simplex;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.simulation.FakeSignatures;
import network.mycelium.bft.core.simulation.Numbers;
import network.mycelium.bft.core.simulation.Numbers.Ordered;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.core.vote.Vote;

/// Validator 0 of four. A test plays the others; validator n leads view n.
final class Lone implements Simplex.Output {
    record Sent(int to, Message message) {}

    static final Validators FOUR = FakeSignatures.validators(4);
    static final Block FIRST = Block.first(FOUR.epoch(), Ordered.NOTHING.root());

    final List<JournalRecord> journal;
    final List<Sent> sent = new ArrayList<>();
    private final Simplex simplex;
    /// The most blocks that became final at once.
    int mostDecided;

    private long written;
    private long now;

    Lone(SimplexConfig config, List<JournalRecord> journal) {
        this.journal = new ArrayList<>(journal);
        var setup = new Simplex.Setup(
                FOUR,
                0,
                true,
                view -> (int) (view % FOUR.size()),
                config,
                new Numbers(),
                new FakeSignatures(FakeSignatures.key(0)));
        var first = new Snapshot(FIRST, Optional.empty(), Ordered.NOTHING.save());
        this.simplex = new Simplex(setup, first, journal, now, this);
        turn();
    }

    Lone() {
        this(SimplexConfig.DEFAULT, List.of());
    }

    /// Blocks one after the other, from view 1 on, that order these numbers; the certificate is for the last.
    static Message.Decided decided(long... numbers) {
        List<Block> blocks = new ArrayList<>();
        State state = Ordered.NOTHING;
        for (long number : numbers) {
            Block parent = blocks.isEmpty() ? FIRST : blocks.getLast();
            blocks.add(block(parent, state, number));
            state = state.apply(Numbers.payload(number)).orElseThrow();
        }
        Block last = blocks.getLast();
        return new Message.Decided(blocks, certificate(new Subject(Kind.FINALIZE, last.view(), last.hash())));
    }

    static Block block(Block parent, State before, long number) {
        byte[] payload = Numbers.payload(number);
        long view = parent.view() + 1;
        State after = before.apply(payload).orElseThrow();
        return new Block(parent.height() + 1, view, parent.view(), parent.hash(), after.root(), payload);
    }

    static Vote vote(int signer, Subject subject) {
        byte[] message = subject.signingInput(FOUR.epoch());
        return new Vote(subject, signer, new FakeSignatures(FakeSignatures.key(signer)).sign(message));
    }

    /// Signed by all others.
    static Certificate certificate(Subject subject) {
        return new Certificate(
                subject,
                IntStream.range(1, FOUR.size())
                        .mapToObj(signer -> vote(signer, subject))
                        .toList());
    }

    void hears(int from, Message message) {
        simplex.receive(from, message, now);
        turn();
    }

    void waits(long millis) {
        for (long end = now + millis; now < end; now++) {
            if (simplex.deadline() <= now) {
                simplex.tick(now);
            }
            turn();
        }
    }

    /// Time passes in which the validator does not run.
    void pauses(long millis) {
        now += millis;
    }

    private void turn() {
        simplex.flush();
        simplex.synced(written, now);
    }

    Simplex.Status status() {
        return simplex.status();
    }

    List<Subject> votes() {
        return sent.stream()
                .filter(each -> each.message() instanceof Cast)
                .map(each -> ((Cast) each.message()).vote().subject())
                .distinct()
                .toList();
    }

    @Override
    public void persist(List<JournalRecord> records, long position) {
        journal.addAll(records);
        written = position;
    }

    @Override
    public void discard(long position) {}

    @Override
    public void send(int to, Message message) {
        sent.add(new Sent(to, message));
    }

    @Override
    public void decided(List<Decided> blocks, Certificate finalization) {
        mostDecided = Math.max(mostDecided, blocks.size());
    }

    @Override
    public void restored(Block block, State state) {}

    @Override
    public void accuse(Evidence evidence) {}

    @Override
    public void distrust(int peer, String why) {}
}
