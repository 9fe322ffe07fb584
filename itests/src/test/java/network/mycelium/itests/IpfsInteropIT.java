package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import network.mycelium.bench.libp2p.PeerProcess;
import network.mycelium.ipfs.content.AddOptions;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.core.unixfs.Profile;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;
import network.mycelium.testkit.Seeds;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What this node makes of files is what helia makes of them.
@Timeout(600)
@Tag("ipfs")
class IpfsInteropIT {
    private static final Map<String, Profile> PROFILES =
            Map.of("unixfs-v1-2025", Profile.V1_2025, "unixfs-v0-2015", Profile.V0_2015);

    private static PeerProcess helia;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Exception {
        helia = ForeignPeers.ipfs();
    }

    @AfterAll
    static void stop() throws Exception {
        if (helia != null) {
            helia.close();
        }
    }

    @Test
    void any_tree_has_the_same_cids_as_with_helia() throws Exception {
        var random = new Random(Seeds.seed("any tree"));
        for (Map.Entry<String, Profile> one : PROFILES.entrySet()) {
            compare(one.getKey(), one.getValue(), new RandomTree(random, one.getValue(), folder).nested());
            // Chunks of a few bytes, so that small files have many nodes.
            Profile whole = one.getValue();
            var small = new Profile(
                    whole.version(), 1 + random.nextInt(40), whole.width(), whole.rawLeaves(), whole.countsLinks());
            compare(one.getKey(), small, new RandomTree(random, small, folder).nested());
            // One that is too large for a block, and one that may just fit.
            var wide = new RandomTree(random, whole, folder)
                    .wide("large", 2_000)
                    .wide("border", 1_400 + random.nextInt(300));
            compare(one.getKey(), whole, wide);
        }
    }

    @Test
    void helia_reads_what_is_here_by_bitswap() throws Exception {
        byte[] bytes = bytes(20 << 20);
        try (var node = new IpfsNode(folder)) {
            for (Profile profile : PROFILES.values()) {
                AddOptions options = AddOptions.of(profile).withRawLeaves(true);
                Cid file = node.content
                        .add(new ByteArrayInputStream(bytes), options)
                        .cid();
                helia.ask("connect", "address", node.address());
                JSONObject got = helia.askObject("fetch", "cid", file.toString());
                assertThat(got.getInt("blocks")).isEqualTo(1 + (20 << 20) / profile.chunk());
                assertThat(got.getString("sha256")).isEqualTo(sha256(bytes));
            }
        }
    }

    @Test
    void what_helia_has_is_read_here_by_bitswap() throws Exception {
        byte[] bytes = bytes(20 << 20);
        Path file = Files.write(folder.resolve("bytes"), bytes);
        var tree = new JSONArray(List.of(Map.of("path", "a/file", "from", 0, "size", bytes.length)));
        try (var node = new IpfsNode(folder)) {
            for (String profile : PROFILES.keySet()) {
                JSONObject cids =
                        helia.askObject("import", "tree", tree, "content", file.toString(), "profile", profile);
                node.swarm.connect(Multiaddr.parse(helia.address()));
                var out = new ByteArrayOutputStream();
                try (Reading reading = node.content.read(Duration.ofSeconds(60))) {
                    Cid found = reading.find(ContentPath.parse(cids.getString("") + "/a/file"));
                    reading.read(found, 0, Long.MAX_VALUE, out);
                }
                assertThat(sha256(out.toByteArray())).isEqualTo(sha256(bytes));
            }
        }
    }

    private static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(Seeds.seed("bytes")).nextBytes(bytes);
        return bytes;
    }

    private static String sha256(byte[] bytes) {
        return HexFormat.of()
                .formatHex(Multihash.digest(Multicodec.SHA2_256, bytes).digest());
    }

    private static void compare(String name, Profile profile, RandomTree tree) throws Exception {
        JSONObject theirs = helia.askObject(
                "import", "tree", tree.json(), "content", tree.content(), "profile", name, "chunk", profile.chunk());
        Set<Map.Entry<String, Object>> ours = tree.add(block -> {}).entrySet();
        Set<Map.Entry<String, Object>> others = theirs.toMap().entrySet();
        assertThat(ours.stream().filter(one -> !others.contains(one))).isEmpty();
        assertThat(others.stream().filter(one -> !ours.contains(one))).isEmpty();
    }
}
