package network.mycelium.bft.core.twins;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.message.JournalRecord;
import network.mycelium.bft.core.message.Message;
import network.mycelium.bft.core.simplex.Simplex;
import network.mycelium.bft.core.simplex.SimplexConfig;
import network.mycelium.bft.core.simulation.FakeSignatures;
import network.mycelium.bft.core.simulation.Invariants;
import network.mycelium.bft.core.simulation.Numbers;
import network.mycelium.bft.core.simulation.Numbers.Ordered;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Validators;

/// Runs a [TwinScenario]: a message takes a millisecond, and a disk no time.
final class TwinGroup {
    private static final long ROUND_MILLIS = 8;
    private static final long PATIENCE_MILLIS = 400;
    private static final SimplexConfig CONFIG =
            new SimplexConfig(Duration.ofMillis(2), 1 << 20, 1 << 20, 1 << 20, 1 << 20);

    private record Delivery(int to, int from, Message message) {}

    private final TwinScenario scenario;
    private final int twins;
    private final Validators validators;
    private final Invariants invariants;
    private final TwinProcess[] processes;
    private List<Delivery> arriving = new ArrayList<>();
    private List<Delivery> sent = new ArrayList<>();
    private long now;

    TwinGroup(TwinScenario scenario) {
        this.scenario = scenario;
        this.twins = TwinScenario.twins(scenario.validators());
        this.validators = FakeSignatures.validators(scenario.validators());
        this.invariants = new Invariants(validators);
        this.processes = new TwinProcess[scenario.validators() + twins];
        for (int i = 0; i < processes.length; i++) {
            processes[i] = new TwinProcess(i);
        }
    }

    /// Plays all rounds, heals, and lets each correct validator decide so many numbers more.
    void play(int decisions) {
        for (int round = 0; round < TwinScenario.ROUNDS; round++) {
            ask(round + 1);
            for (int step = 0; step < ROUND_MILLIS; step++) {
                step();
            }
        }
        for (int number = 0; number < decisions; number++) {
            ask(TwinScenario.ROUNDS + 1 + number);
            long until = now + PATIENCE_MILLIS;
            while (!allHave(TwinScenario.ROUNDS + 1 + number)) {
                if (now > until) {
                    throw new AssertionError("nothing is decided after healing");
                }
                step();
            }
        }
    }

    private void ask(long number) {
        for (TwinProcess process : processes) {
            process.application.asked = number;
            process.turn();
        }
    }

    private boolean allHave(long number) {
        for (int i = twins; i < scenario.validators(); i++) {
            if (processes[i].last < number) {
                return false;
            }
        }
        return true;
    }

    private void step() {
        now++;
        List<Delivery> before = arriving;
        arriving = sent;
        sent = before;
        for (Delivery delivery : arriving) {
            TwinProcess receiver = processes[delivery.to()];
            if (receiver.name >= twins || !Votes.isReminder(delivery.message())) {
                receiver.simplex.receive(delivery.from(), delivery.message(), now);
            }
        }
        arriving.clear();
        for (TwinProcess process : processes) {
            if (process.simplex.deadline() <= now) {
                process.simplex.tick(now);
            }
            process.turn();
        }
    }

    private final class TwinProcess implements Simplex.Output {
        private final int number;
        private final int name;
        private final Numbers application = new Numbers();
        private final Simplex simplex;
        private long written;
        private long last;

        TwinProcess(int number) {
            this.number = number;
            this.name = number < scenario.validators() ? number : number - scenario.validators();
            var setup = new Simplex.Setup(
                    validators,
                    name,
                    true,
                    scenario::leader,
                    CONFIG,
                    application,
                    new FakeSignatures(FakeSignatures.key(name)));
            Block first = Block.first(validators.epoch(), Ordered.NOTHING.root());
            this.simplex = new Simplex(
                    setup, new Snapshot(first, Optional.empty(), Ordered.NOTHING.save()), List.of(), 0, this);
        }

        private boolean isHonest() {
            return name >= twins;
        }

        void turn() {
            simplex.flush();
            simplex.synced(written, now);
        }

        @Override
        public void persist(List<JournalRecord> records, long position) {
            written = position;
            if (isHonest()) {
                invariants.wrote(records);
            }
        }

        @Override
        public void discard(long position) {}

        @Override
        public void send(int to, Message message) {
            if (isHonest()) {
                invariants.sent(number, message);
            }
            deliver(to, message);
            if (to < twins) {
                deliver(scenario.validators() + to, message);
            }
        }

        private void deliver(int to, Message message) {
            if (scenario.connected((int) (now / ROUND_MILLIS), number, to)) {
                sent.add(new Delivery(to, name, message));
            }
        }

        @Override
        public void decided(List<Decided> blocks, Certificate finalization) {
            if (isHonest()) {
                invariants.decided(name, blocks, finalization);
            }
            last = ((Ordered) blocks.getLast().state()).last();
        }

        @Override
        public void restored(Block block, State state) {
            last = ((Ordered) state).last();
        }

        @Override
        public void accuse(Evidence evidence) {
            if (evidence.first().signer() >= twins) {
                throw new AssertionError(
                        "the correct validator " + evidence.first().signer() + " is accused");
            }
        }

        @Override
        public void distrust(int peer, String why) {
            throw new AssertionError(number + " distrusts " + peer + ": " + why);
        }
    }
}
