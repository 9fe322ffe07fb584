package network.mycelium.capsules.provider.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.provider.capsule.TestCapsuleNode;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.capsules.provider.task.RunnerDirectory;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.Program;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statement;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.ipfs.provider.IpfsNode;
import network.mycelium.ipfs.provider.Quota;
import network.mycelium.libp2p.ContentRouting;
import network.mycelium.libp2p.Envelopes;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.Json;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.node.login.LoginPlace.Screen;
import network.mycelium.simulation.host.MemoryHost;
import network.mycelium.simulation.host.MemoryNetwork;
import network.mycelium.storage.Log;
import network.mycelium.storage.StorageFullException;
import network.mycelium.storage.Stores;
import network.mycelium.storage.provider.stores.TestStores;
import network.mycelium.trust.Standing;
import network.mycelium.trust.Trust;
import org.json.JSONObject;

/// Members with real queues, capsules and content, in a network in memory. Their runners follow scripts.
final class TestJobNetwork implements AutoCloseable {
    final TestMarket market = new TestMarket();

    /// Each is `NAME ASPECT OUTCOME`.
    final List<String> trustReports = new CopyOnWriteArrayList<>();

    final Set<PeerId> distrusted = ConcurrentHashMap.newKeySet();
    /// Running members that the others suspect.
    final Set<PeerId> unreachable = ConcurrentHashMap.newKeySet();

    final MemoryNetwork links = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    final Path files;

    private final Path directory;
    private final AtomicLong skippedMillis = new AtomicLong();
    private final Map<PeerId, Member> members = new ConcurrentHashMap<>();
    private final Map<PeerId, Node> running = new ConcurrentHashMap<>();
    private final NetworkIdentity identity = Fakes.of(
            NetworkIdentity.class,
            Map.of(
                    "network",
                            _ -> Optional.of(new Network("11".repeat(32), "first", Instant.EPOCH))
                                    .filter(_ -> members.size() > 1),
                    "member", a -> Optional.ofNullable(members.get((PeerId) a.getFirst()))));

    /// What a command returned and printed.
    record Answer(int exit, String out, String error) {
        Answer ok() {
            assertThat(exit).as(error).isZero();
            return this;
        }

        JSONObject json() {
            return new JSONObject(out);
        }
    }

    /// A caller's input, which gives a command its raw streams.
    static final class Caller extends ByteArrayInputStream implements CallerStreams {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteArrayOutputStream error = new ByteArrayOutputStream();
        Access access = Access.FULL;

        Caller() {
            super(new byte[0]);
        }

        @Override
        public OutputStream out() {
            return out;
        }

        @Override
        public OutputStream error() {
            return error;
        }

        @Override
        public Optional<Screen> takeTerminal(Consumer<Screen> resized) {
            return Optional.empty();
        }
    }

    TestJobNetwork(Path directory) throws IOException {
        this.directory = directory;
        files = Files.createDirectory(directory.resolve("files"));
        write("program.wasm", "module");
    }

    void write(String name, String text) throws IOException {
        Files.createDirectories(files.resolve(name).getParent());
        Files.writeString(files.resolve(name), text);
    }

    void certify(String name, Access access, boolean revoked) {
        certify(name, access, List.of(), revoked);
    }

    /// Starts a guest that shares one CPU.
    Node guest(String name) throws IOException {
        Node node = runner(name);
        certify(name, Access.RESTRICTED, List.of(Member.GUEST_ROLE), false);
        return node;
    }

    private void certify(String name, Access access, List<String> roles, boolean revoked) {
        PeerId peer = TestCapsuleNode.key(name).self();
        members.put(
                peer,
                new Member(
                        peer, name, access, roles, Map.of(), peer, Instant.EPOCH, Statement.NEVER, revoked, List.of()));
    }

    /// Starts a member, with the data of its last run.
    Node start(String name) throws IOException {
        certify(name, Access.STANDARD, false);
        var node = new Node(name);
        running.put(node.id, node);
        return node;
    }

    /// Starts a member that shares one CPU.
    Node runner(String name) throws IOException {
        Node node = start(name);
        market.share(node.id, 1);
        return node;
    }

    /// Advances the clocks of all members.
    void skip(Duration time) {
        skippedMillis.addAndGet(time.toMillis());
    }

    void awaitNothingRuns() {
        await().until(() ->
                market.isIdle() && running.values().stream().allMatch(node -> node.wasm.running.get() == 0));
    }

    final class Node implements JobNode.Changing {
        final String name;
        final PeerId id;
        final ScriptedRunner wasm = new ScriptedRunner(Program.WASM);
        final ScriptedRunner images = new ScriptedRunner(Program.IMAGE);
        final List<JobRunner> runners = new CopyOnWriteArrayList<>(List.of(wasm, images));
        final MemoryHost host;
        final IpfsNode content;
        final JobNode jobs;
        volatile JobSettings settings = new JobSettings(true, Access.FULL, 0.3, Duration.ofDays(1), 1000);
        final FakeLeases leases = new FakeLeases();
        volatile boolean diskFull;
        /// A changed node that does not act as the guest that it is.
        volatile boolean deniesBeingGuest;
        /// The roots that guests may download from this node now.
        final List<Cid> shown = new CopyOnWriteArrayList<>();

        final TestStores stores;
        final TestCapsuleNode capsules;
        private final Market ownMarket;

        private Node(String name) throws IOException {
            this.name = name;
            Envelopes key = TestCapsuleNode.key(name);
            id = key.self();
            host = links.host(id);
            ownMarket = market.market(id);
            stores = TestStores.in(directory.resolve(name), "jobs");
            ContentRouting routing =
                    Fakes.of(ContentRouting.class, Map.of("findProviders", _ -> null, "provide", _ -> null));
            content = new IpfsNode(host, routing, stores.stores(), new Quota(1 << 30), Duration.ofSeconds(3));
            content.activate();
            capsules = new TestCapsuleNode(host, key, identity, stores.stores(), () -> List.copyOf(running.keySet()));
            for (PeerId other : running.keySet()) {
                host.connect(other, List.of());
            }
            ComponentManager components = Fakes.of(ComponentManager.class, Map.of("acquireLater", leases::grant));
            NetworkIdentity own = Fakes.of(
                    NetworkIdentity.class,
                    Map.of(
                            "network", _ -> identity.network(),
                            "member", a -> identity.member((PeerId) a.getFirst()),
                            "isGuest",
                                    a -> identity.isGuest((PeerId) a.getFirst())
                                            && !(deniesBeingGuest && a.contains(id))));
            jobs = new JobNode(
                    host,
                    own,
                    capsules.capsules(),
                    capsules.lineage(),
                    content,
                    fillable(),
                    market.resources(id),
                    market.grants(id),
                    components,
                    directory.resolve(name + "-work"),
                    () -> Instant.now().plusMillis(skippedMillis.get()),
                    this);
            jobs.start();
        }

        /// Stores whose log refuses records while [#diskFull] is set.
        private Stores fillable() {
            Log log = stores.stores().log(QueueLog.NAME, Log.Options.DEFAULT);
            Log guarded = (Log) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Log.class}, (_, method, arguments) -> {
                        if (diskFull && method.getName().equals("append")) {
                            throw new StorageFullException("The disk is full.", null);
                        }
                        return method.invoke(log, arguments);
                    });
            return Fakes.of(
                    Stores.class,
                    Map.of("log", _ -> guarded, "close", _ -> stores.stores().close(QueueLog.NAME)));
        }

        /// Runs a command of the scope `job`, whose words are separated by single spaces.
        Answer job(String line) throws Exception {
            return job(new Caller(), List.of(line.split(" ", -1)));
        }

        Answer job(Caller caller, List<String> words) throws Exception {
            var out = new PrintStream(caller.out, true, UTF_8);
            CommandGroup group = List.of("run", "submit", "wait", "replay").contains(words.getFirst())
                    ? new RunCommands(jobs)
                    : new JobCommands(jobs);
            Arguments arguments = Arguments.parse(
                            group.commands().command(words.getFirst()), words.subList(1, words.size()), caller, files)
                    .givenWith(caller.access);
            try {
                Object result = group.run(words.getFirst(), arguments, out);
                out.print(arguments.has("--json") ? Json.write(result) : result);
                return new Answer(0, caller.out.toString(UTF_8), caller.error.toString(UTF_8));
            } catch (CommandException | JobException e) {
                return new Answer(
                        e instanceof CommandException known ? known.exit() : 1,
                        caller.out.toString(UTF_8),
                        caller.error.toString(UTF_8) + e.getMessage());
            }
        }

        /// Runs `program.wasm`.
        Answer run(String options) throws Exception {
            return job("run program.wasm " + options);
        }

        String detach(String options) throws Exception {
            return run("--detach --json " + options).ok().json().getString("id");
        }

        List<String> pins() throws IOException {
            return content.holders(ContentPins.PREFIX);
        }

        /// Cuts the node off first, so that others see what they would after a crash.
        void stop() throws Exception {
            running.remove(id);
            host.close();
            market.unshare(id);
            jobs.close();
            capsules.close();
            content.deactivate();
            stores.close();
        }

        @Override
        public JobSettings settings() {
            return settings;
        }

        @Override
        public List<JobRunner> runners() {
            return runners;
        }

        @Override
        public Optional<Market> market() {
            return Optional.of(ownMarket);
        }

        @Override
        public Optional<Presence> presence() {
            return Optional.of(Fakes.of(
                    Presence.class,
                    Map.of(
                            "state",
                            a -> running.containsKey((PeerId) a.getFirst())
                                            && !unreachable.contains((PeerId) a.getFirst())
                                    ? Presence.State.ALIVE
                                    : Presence.State.DEAD)));
        }

        @Override
        public Optional<Director> director() {
            return Optional.of(Fakes.of(
                    Director.class,
                    Map.of(
                            "nodes",
                            _ -> running.values().stream()
                                    .map(node -> new Director.NodeReport(
                                            node.id.toString(),
                                            node.name,
                                            true,
                                            Optional.empty(),
                                            Set.of(),
                                            Map.of(),
                                            List.of(),
                                            0,
                                            Map.of(RunnerDirectory.STATUS_LINE, "ready")))
                                    .toList())));
        }

        @Override
        public Optional<Trust> trust() {
            return Optional.of(Fakes.of(
                    Trust.class,
                    Map.of(
                            "of",
                                    a -> new Standing(
                                            distrusted.contains((PeerId) a.getFirst()) ? 0.1 : 0.5, Map.of(), 0, 0),
                            "report",
                                    a -> trustReports.add("%s %s %s"
                                            .formatted(
                                                    members.get((PeerId) a.getFirst())
                                                            .name(),
                                                    a.get(1),
                                                    a.get(2))))));
        }

        @Override
        public Optional<ContentSharing> sharing() {
            List<Cid> roots = new ArrayList<>();
            ExportSet set = Fakes.of(
                    ExportSet.class,
                    Map.of("add", Fakes.doing(a -> roots.add((Cid) a.getFirst())), "close", _ -> null));
            return Optional.of(Fakes.of(ContentSharing.class, Map.of("exportSet", _ -> set, "showToGuests", _ -> {
                shown.addAll(roots);
                return (AutoCloseable) () -> roots.forEach(shown::remove);
            })));
        }

        @Override
        public Optional<ContentCopies> copies() {
            return Optional.empty();
        }
    }

    @Override
    public void close() throws Exception {
        for (Node node : List.copyOf(running.values())) {
            node.stop();
        }
        links.close();
    }
}
