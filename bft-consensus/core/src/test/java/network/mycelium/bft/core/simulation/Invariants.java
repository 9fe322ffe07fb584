package network.mycelium.bft.core.simulation;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.JournalRecord.Proven;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.message.Message.Cast;
import network.mycelium.bft.core.message.Message.Propose;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.core.vote.Vote;
import network.mycelium.identity.core.wire.Hash;

/// What always holds among correct validators. It is told what they do, and throws when it does not hold.
public final class Invariants {
    private static final int KINDS = Kind.values().length;

    private final Validators validators;
    private final TreeMap<Long, Block> decided = new TreeMap<>();
    private final Map<Long, Hash> views = new HashMap<>();
    /// What each correct validator voted in a view, by its place and the kind.
    private final TreeMap<Long, Subject[]> votes = new TreeMap<>();
    private final Map<Long, Certificate> nullified = new HashMap<>();
    private final Map<Long, Certificate> notarised = new HashMap<>();
    private final Map<Long, Certificate> finalised = new HashMap<>();

    /// A validator whose disk went back in time. It can contradict a vote before it is reminded of it.
    int forgetful = -1;

    public Invariants(Validators validators) {
        this.validators = validators;
    }

    /// The highest block that some correct validator knows to be final.
    public long height() {
        return decided.isEmpty() ? 0 : decided.lastKey();
    }

    /// A correct validator wrote to its disk.
    public void wrote(List<JournalRecord> records) {
        for (JournalRecord record : records) {
            if (record instanceof Proven proven) {
                proven(proven.certificate());
            }
        }
    }

    /// A correct validator sent something.
    public void sent(int validator, Message message) {
        Vote vote = message instanceof Cast cast ? cast.vote() : message instanceof Propose p ? p.vote() : null;
        if (vote == null) {
            return;
        }
        Subject subject = vote.subject();
        check(vote.signer() == validator, "a vote of another one is passed on by", validator);
        Subject[] inView = votes.computeIfAbsent(subject.view(), v -> new Subject[KINDS * validators.size()]);
        for (int kind = 0; kind < KINDS; kind++) {
            Subject other = inView[KINDS * validator + kind];
            check(
                    other == null || validator == forgetful || !Evidence.contradict(other, subject),
                    "a validator contradicts itself",
                    validator,
                    other,
                    subject);
        }
        inView[KINDS * validator + subject.kind().ordinal()] = subject;
    }

    private void proven(Certificate certificate) {
        long view = certificate.view();
        var same = switch (certificate.kind()) {
            case NOTARIZE -> notarised;
            case NULLIFY -> nullified;
            case FINALIZE -> finalised;
        };
        Certificate before = same.putIfAbsent(view, certificate);
        check(
                before == null || before.subject().equals(certificate.subject()),
                "there are two certificates of one kind in view",
                view);
        check(!nullified.containsKey(view) || !finalised.containsKey(view), "nullified and final is view", view);
    }

    /// Blocks are final for a correct validator.
    public void decided(int validator, List<Decided> blocks, Certificate finalization) {
        for (Decided each : blocks) {
            Block block = each.block();
            Block before = decided.putIfAbsent(block.height(), block);
            check(
                    before == null || before.equals(block),
                    "a fork, at a validator and a height",
                    validator,
                    block.height());
            Hash inView = views.putIfAbsent(block.view(), block.hash());
            check(inView == null || inView.equals(block.hash()), "two final blocks are in view", block.view());
            check(each.state().root().equals(block.root()), "another state is after", block);
        }
        int votesFor = 0;
        Subject[] inView = votes.getOrDefault(finalization.view(), new Subject[0]);
        for (int at = Kind.NOTARIZE.ordinal(); at < inView.length; at += KINDS) {
            votesFor += inView[at] != null
                            && inView[at].block().equals(finalization.subject().block())
                    ? 1
                    : 0;
        }
        check(
                votesFor >= validators.quorum() - validators.faulty(),
                "final and not notarised is the block of view",
                finalization.view());
    }

    private static void check(boolean holds, String otherwise, Object... details) {
        if (!holds) {
            throw new AssertionError(otherwise + " " + Arrays.toString(details));
        }
    }
}
