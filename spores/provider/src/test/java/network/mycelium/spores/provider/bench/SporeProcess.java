package network.mycelium.spores.provider.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.core.keys.NodeKey;
import network.mycelium.libp2p.provider.connections.Settings;
import network.mycelium.libp2p.provider.peers.PeerBook;
import network.mycelium.libp2p.provider.swarm.Swarm;
import network.mycelium.simulation.Servers;
import network.mycelium.spores.Coordination;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.provider.client.GroupCoordination;
import network.mycelium.spores.provider.client.TestClients;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.spores.provider.raft.TestGroup;
import network.mycelium.storage.provider.disk.FolderDisk;
import network.mycelium.storage.provider.log.SegmentedLog;
import network.mycelium.testkit.load.Load;

/// A member of a primary spore, or clients of one, as a process: see
/// [network.mycelium.testkit.load.LoadBench.Contender].
public final class SporeProcess {
    private static final long QUOTA = 4L << 30;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final List<Integer> ports;
    private final List<PeerId> members;

    private SporeProcess(String ports) {
        this.ports = Arrays.stream(ports.split(",")).map(Integer::valueOf).toList();
        this.members = IntStream.range(0, this.ports.size())
                .mapToObj(number -> key(number).peerId())
                .toList();
    }

    public static void main(String[] args) throws Exception {
        if (args[0].equals("server")) {
            new SporeProcess(args[3]).serve(Integer.parseInt(args[1]), Path.of(args[2]));
        } else {
            new SporeProcess(args[1]).ask();
        }
    }

    private static NodeKey key(int number) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) (number + 1));
        return new NodeKey(seed);
    }

    private Swarm swarm(int number) {
        var swarm = new Swarm(key(number), Settings.DEFAULT, new PeerBook()).start();
        Servers.connect(swarm, members, ports);
        return swarm;
    }

    private PrimaryGroup group(Optional<Group> here) {
        return new PrimaryGroup() {
            @Override
            public Optional<Group> here() {
                return here;
            }

            @Override
            public List<PeerId> members() {
                return members;
            }

            @Override
            public String why() {
                return "";
            }
        };
    }

    private void serve(int number, Path folder) throws Exception {
        Swarm swarm = swarm(number);
        swarm.listenOn(List.of(Multiaddr.parse("/ip4/127.0.0.1/tcp/" + ports.get(number))));
        var log =
                SegmentedLog.open(FolderDisk.at(Files.createDirectories(folder)), QUOTA, new SecureRandom()::nextLong);
        Configuration founders =
                Configuration.of(members.stream().map(PeerId::toString).toArray(String[]::new));
        TestClients.on(swarm, group(Optional.of(TestGroup.member(swarm, founders, log))));
        System.out.println("ready");
        // Until whoever started it ends.
        System.in.read();
        System.exit(0);
    }

    private void ask() throws Exception {
        GroupCoordination store = TestClients.on(swarm(ports.size()), group(Optional.empty()));
        Coordination patient = store.within(PATIENCE);
        Load.serve(new Load.Store() {
            @Override
            public void write(int client, byte[] value) throws Exception {
                patient.put("bench/" + client, value);
            }

            @Override
            public int leader() throws Exception {
                return members.indexOf(PeerId.parse(store.state(PATIENCE).leader()));
            }
        });
    }
}
