package network.mycelium.bft.provider.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.mycelium.bft.core.Votes;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Chain.Decided;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.chain.State;
import network.mycelium.bft.core.ledger.Event;
import network.mycelium.bft.core.ledger.Event.Answered;
import network.mycelium.bft.core.ledger.Ledger;
import network.mycelium.bft.core.ledger.Operation;
import network.mycelium.bft.core.ledger.Operation.Renew;
import network.mycelium.bft.core.ledger.Request;
import network.mycelium.bft.core.ledger.RequestCodec;
import network.mycelium.bft.core.ledger.RequestPool;
import network.mycelium.bft.core.simplex.Simplex;
import network.mycelium.bft.core.simplex.SimplexConfig;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.LeaderSchedule;
import network.mycelium.bft.core.vote.NodeSignatures;
import network.mycelium.bft.core.vote.Signatures;
import network.mycelium.bft.core.vote.Validators;
import network.mycelium.bft.provider.replica.EnvelopeSignatures;
import network.mycelium.bft.provider.replica.EpochJournal;
import network.mycelium.bft.provider.replica.Outbox;
import network.mycelium.bft.provider.replica.Validator;
import network.mycelium.bft.provider.replica.VoteMarks;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.keys.Ed25519Signatures;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.NodeEnvelopes;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.libp2p.signatures.NativeSignatures;
import network.mycelium.simulation.Servers;
import network.mycelium.storage.provider.disk.FolderDisk;
import network.mycelium.storage.provider.log.SegmentedLog;
import network.mycelium.testkit.load.Load;
import network.mycelium.wire.Delimited;

/// A validator, or clients of four, as a process: see [network.mycelium.testkit.load.LoadBench.Contender]. A client has
/// its answer when one more than may be faulty say the same. With `-Dsigned=true` each request is signed;
/// with `-Dliar=N` the validator of that number is a [Liar].
public final class BftProcess {
    private static final boolean SIGNED = Boolean.getBoolean("signed");
    private static final int LIAR = Integer.getInteger("liar", -1);
    private static final String REQUESTS = "/bench/requests";
    private static final String ANSWERS = "/bench/answers";
    private static final int MAX_MESSAGE = 4_096;
    private static final long QUOTA = 4L << 30;
    private static final int CLIENTS = 1_000;

    private final List<Integer> ports;
    private final Validators validators;

    private BftProcess(String ports) {
        this.ports = Arrays.stream(ports.split(",")).map(Integer::valueOf).toList();
        this.validators = Votes.validators(this.ports.size());
    }

    public static void main(String[] args) throws Exception {
        // As nodes do that have the component `native-signatures`.
        Ed25519Signatures.use(NativeSignatures.provider());
        if (args[0].equals("server")) {
            var process = new BftProcess(args[3]);
            int number = Integer.parseInt(args[1]);
            if (number == LIAR) {
                process.lie(number);
            } else {
                process.serve(number, Path.of(args[2]));
            }
            System.out.println("ready");
            // Until whoever started it ends.
            System.in.read();
            System.exit(0);
        } else {
            new BftProcess(args[1]).ask();
        }
    }

    private static NodeKey key(int number) {
        return Votes.key(number + 1);
    }

    private List<PeerId> peers() {
        return IntStream.range(0, ports.size())
                .mapToObj(number -> key(number).peerId())
                .toList();
    }

    private Swarm swarm(int number) {
        var swarm = new Swarm(key(number), Settings.DEFAULT, new PeerBook()).start();
        Servers.connect(swarm, peers(), ports);
        return swarm;
    }

    private Swarm listening(int number) throws IOException {
        Swarm swarm = swarm(number);
        swarm.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/" + ports.get(number))));
        return swarm;
    }

    /// Who is known by its connection need not sign.
    private record Trusting(Signatures own) implements Signatures {
        @Override
        public byte[] sign(byte[] message) {
            return new byte[0];
        }

        @Override
        public boolean verify(List<Signed> batch) {
            return true;
        }
    }

    private static SegmentedLog log(Path folder) throws IOException {
        return SegmentedLog.open(FolderDisk.at(Files.createDirectories(folder)), QUOTA, new SecureRandom()::nextLong);
    }

    private void serve(int number, Path folder) throws Exception {
        Swarm swarm = listening(number);
        Signatures signatures = new EnvelopeSignatures(new NodeEnvelopes(key(number)));
        Signatures ofRequests = SIGNED ? signatures : new Trusting(signatures);
        var pool = new RequestPool(validators, ofRequests);
        Ledger first = Ledger.empty(validators, ofRequests);
        var answers = new Answers(swarm, pool, first);
        var journal = new EpochJournal(
                log(folder.resolve("journal")),
                new VoteMarks(folder.resolve("marks")),
                validators.epoch(),
                validators.keys().get(number),
                Optional.empty());
        var validator = new Validator(
                swarm,
                new Simplex.Setup(
                        validators,
                        number,
                        journal.mayVote(),
                        LeaderSchedule.seeded(validators),
                        SimplexConfig.DEFAULT,
                        pool,
                        signatures),
                new Snapshot(Block.first(validators.epoch(), first.root()), Optional.empty(), first.save()),
                journal,
                peers(),
                peer -> true,
                answers);
        swarm.handle(REQUESTS, stream -> take(stream, validator, pool, answers, ofRequests));
    }

    private void lie(int number) throws IOException {
        Swarm swarm = listening(number);
        new Liar(swarm, number, validators, peers(), new EnvelopeSignatures(new NodeEnvelopes(key(number))));
    }

    private void take(Stream stream, Validator validator, RequestPool pool, Answers answers, Signatures signatures)
            throws IOException {
        for (byte[] bytes; (bytes = Delimited.readOrEnd(stream.input(), MAX_MESSAGE)) != null; ) {
            Request request = RequestCodec.decode(bytes);
            if (request.isGenuine(validators.epoch(), signatures)) {
                var _ = validator.call(() -> pool.add(request, answers.last));
            }
        }
    }

    /// Tells the clients' process what was ordered.
    private final class Answers implements Validator.Listener {
        private final RequestPool pool;
        private final Outbox clients;
        private volatile State last;

        Answers(Swarm swarm, RequestPool pool, Ledger first) {
            this.pool = pool;
            this.last = first;
            this.clients = new Outbox(swarm, key(ports.size()).peerId(), ANSWERS);
        }

        @Override
        public void decided(List<Decided> blocks, Certificate finalization) {
            for (Decided one : blocks) {
                if (one.block().payload().length > 0) {
                    for (Event event : ((Ledger) one.state()).events()) {
                        if (event instanceof Answered(Key author, long number, var _)) {
                            clients.send(Delimited.frame(ByteBuffer.allocate(16)
                                    .putLong(author.point().d())
                                    .putLong(number)
                                    .array()));
                        }
                    }
                }
            }
            last = blocks.getLast().state();
            pool.decided(last);
        }

        @Override
        public void restored(Block block, State state) {
            last = state;
            pool.decided(last);
        }

        @Override
        public void accused(Evidence evidence) {
            System.err.printf("validator %d lied: %s%n", evidence.first().signer(), evidence);
        }
    }

    /// What a client waits for.
    private record Waiting(long number, AtomicInteger answers, CountDownLatch done) {}

    private void ask() throws Exception {
        Swarm swarm = swarm(ports.size());
        List<Outbox> servers =
                peers().stream().map(peer -> new Outbox(swarm, peer, REQUESTS)).toList();
        List<NodeSignatures> clients = IntStream.range(0, CLIENTS)
                .mapToObj(client -> new NodeSignatures(Votes.key(1_000 + client)))
                .toList();
        List<Key> keys =
                clients.stream().map(client -> NodeSignatures.key(client.own())).toList();
        Map<Long, Waiting> waiting = new ConcurrentHashMap<>();
        swarm.handle(ANSWERS, stream -> {
            for (byte[] bytes; (bytes = Delimited.readOrEnd(stream.input(), MAX_MESSAGE)) != null; ) {
                var answer = ByteBuffer.wrap(bytes);
                Waiting one = waiting.get(answer.getLong());
                if (one != null
                        && one.number() == answer.getLong()
                        && one.answers().incrementAndGet() > validators.faulty()) {
                    one.done().countDown();
                }
            }
        });
        var victim = new AtomicInteger();
        Load.serve(new Load.Store() {
            @Override
            public void write(int client, byte[] value) throws Exception {
                Key key = keys.get(client);
                var one = new Waiting(System.nanoTime(), new AtomicInteger(), new CountDownLatch(1));
                waiting.put(key.point().d(), one);
                // Of 128 bytes with the author and the number.
                Operation operation = new Renew("x".repeat(value.length - 48), one.number());
                Request request = SIGNED
                        ? Request.sign(validators.epoch(), key, one.number(), operation, clients.get(client))
                        : new Request(key, one.number(), operation, new byte[0]);
                byte[] frame = Delimited.frame(RequestCodec.encode(request));
                do {
                    servers.forEach(server -> server.send(frame));
                } while (!one.done().await(1, TimeUnit.SECONDS));
            }

            // Each leads one of four views.
            @Override
            public int leader() {
                return victim.getAndIncrement() % ports.size();
            }
        });
    }
}
