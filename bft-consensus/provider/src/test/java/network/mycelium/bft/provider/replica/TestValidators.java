package network.mycelium.bft.provider.replica;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.simplex.Simplex;
import network.mycelium.bft.core.simplex.SimplexConfig;
import network.mycelium.bft.core.simulation.Numbers;
import network.mycelium.bft.core.simulation.Numbers.Ordered;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.LeaderSchedule;
import network.mycelium.bft.core.vote.NodeSignatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.simulation.host.MemoryNetwork.Conditions;
import network.mycelium.storage.provider.disk.FolderDisk;
import network.mycelium.storage.provider.log.SegmentedLog;
import network.mycelium.testing.Seeds;

/// Validators with real threads, logs and signatures over a network in memory, who order numbers.
final class TestValidators implements AutoCloseable {
    // Shared, so that a reopened log never repeats a salt.
    private static final Random SALTS = new Random(Seeds.first());

    /// One of them, while it runs.
    final class Member implements Validator.Listener, AutoCloseable {
        final Numbers application = new Numbers();
        final AtomicLong height = new AtomicLong();
        final Set<Integer> accused = ConcurrentHashMap.newKeySet();
        final Validator validator;
        private final MemoryHost host;
        private final SegmentedLog log;

        volatile long last;

        private Member(int place) throws Exception {
            this.host = network.host(peer(place));
            this.log = log(place, "journal");

            Key self = NodeSignatures.key(Votes.key(place + 1));
            var journal = new EpochJournal(
                    log, new VoteMarks(folder.resolve("marks" + place)), validators.epoch(), self, Optional.empty());
            boolean votes = place < validators.size() && journal.mayVote();
            this.validator = new Validator(
                    host,
                    new Simplex.Setup(
                            validators,
                            place < validators.size() ? place : -1,
                            votes,
                            LeaderSchedule.seeded(validators),
                            config,
                            application,
                            new EnvelopeSignatures(new NodeEnvelopes(Votes.key(place + 1)))),
                    new Snapshot(
                            Block.first(validators.epoch(), Ordered.NOTHING.root()),
                            Optional.empty(),
                            Ordered.NOTHING.save()),
                    journal,
                    peers,
                    peer -> true,
                    this);
        }

        void ask(long number) {
            var _ = validator.call(() -> application.asked = Math.max(application.asked, number));
        }

        Simplex.Status status() {
            return validator.status().join();
        }

        @Override
        public void decided(List<Decided> blocks, Certificate finalization) {
            restored(blocks.getLast().block(), blocks.getLast().state());
        }

        @Override
        public void restored(Block block, State state) {
            last = ((Ordered) state).last();
            height.set(block.height());
        }

        @Override
        public void accused(Evidence evidence) {
            accused.add(evidence.first().signer());
        }

        @Override
        public void close() throws Exception {
            host.close();
            validator.close();
            log.close();
        }
    }

    final MemoryNetwork network = new MemoryNetwork(1, Conditions.LOCAL);
    final Validators validators;
    final Path folder;
    private final SimplexConfig config;
    private final List<PeerId> peers;
    private final Map<Integer, Member> members = new HashMap<>();

    TestValidators(Path folder, int size, SimplexConfig config) throws Exception {
        this.folder = folder;
        this.config = config;
        this.validators = Votes.validators(size);
        this.peers = IntStream.range(0, size).mapToObj(TestValidators::peer).toList();
        for (int place = 0; place < size; place++) {
            start(place);
        }
    }

    static PeerId peer(int place) {
        return Votes.key(place + 1).peerId();
    }

    private SegmentedLog log(int place, String name) throws Exception {
        Path own = Files.createDirectories(folder(place, name));
        return SegmentedLog.open(FolderDisk.at(own), 1 << 30, SALTS::nextLong);
    }

    Path folder(int place, String name) {
        return folder.resolve(place + "/" + name);
    }

    /// @param place beyond the last validator for one that looks on
    Member start(int place) throws Exception {
        var member = new Member(place);
        members.put(place, member);
        return member;
    }

    Member get(int place) {
        return members.get(place);
    }

    /// The node is gone, at once.
    void kill(int place) throws Exception {
        members.remove(place).close();
    }

    void askAll(long number) {
        members.values().forEach(member -> member.ask(number));
    }

    boolean allHave(long number) {
        return members.values().stream().allMatch(member -> member.last == number);
    }

    @Override
    public void close() throws Exception {
        for (int place : List.copyOf(members.keySet())) {
            kill(place);
        }
        network.close();
    }
}
