package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each mechanism that docs/internals.md lists exists once. A test here names what gives a second copy away.
@Tag("core")
@Tag("smoke")
class SharedMechanismsIT {
    /// The names of the product's source files that have a match.
    private static Set<String> filesWith(String regex) throws IOException {
        return ProductSource.namesWith(Pattern.compile(regex));
    }

    /// The exceptions open URLs of other schemes, speak to a router or a container, or begin a WebSocket.
    @Test
    void one_client_sends_http_requests() throws IOException {
        assertThat(filesWith("\\bopenConnection\\(|\\bHttpClient\\b")).containsExactly("WebClient");
        assertThat(filesWith("toURL\\(\\)\\s*\\.openStream\\(")).containsExactly("FelixCommands");
        assertThat(filesWith(" HTTP/1\\.[01]\\\\r\\\\nHost")).isSubsetOf("GatewayHttp", "HttpUpgrade", "SocketProbe");
    }

    @Test
    void one_table_says_which_addresses_are_public() throws IOException {
        assertThat(filesWith("\\bisSiteLocalAddress\\b")).isEmpty();
        assertThat(filesWith("\"(100\\.64\\.0\\.0|172\\.16\\.0\\.0|fc00::)[/\"]"))
                .containsExactly("AddressScope");
    }

    @Test
    void one_class_deletes_trees() throws IOException {
        String walk =
                "Files\\.walk\\([^;]*(reversed\\(|reverseOrder)[^}]*\\bdelete|postVisitDirectory[^;]*;[^@]*\\bdelete";
        String recursion = "void (\\w+)\\(Path \\w+\\)[^}]*\\b\\1\\([^}]*\\}\\s*\\}\\s*Files\\.delete";

        // Slots deletes file by file through its Disk, so that tests can cut the power at each step.
        assertThat(filesWith(walk + "|" + recursion + "|\"rm\", \"-[a-z]*r")).containsExactly("Slots");
    }

    @Test
    void one_class_speaks_the_websocket_wire_format() throws IOException {
        assertThat(filesWith("258EAFA5|\\b(PONG = (10|0x0?[aA])|CONTINUATION = 0)\\b"))
                .containsExactly("WebSocketCodec");
    }

    @Test
    void one_class_parses_json() throws IOException {
        assertThat(filesWith("case '\\{' ->|case '\"', '\\\\\\\\', '/'")).containsExactly("JsonText");
    }

    @Test
    void code_for_older_formats_is_in_compat_packages() throws IOException {
        // These migrate a database's schema and a running VM.
        Set<String> current = Set.of("Migrations", "VmMigration");
        assertThat(ProductSource.all())
                .filteredOn(source -> source.name().matches("(Format\\d|Legacy|Old)[A-Z].*|.*Migrations?"))
                .filteredOn(source -> !current.contains(source.name()))
                .extracting(source -> source.file().toString())
                .isNotEmpty()
                .allMatch(file -> file.contains("/compat/"));
    }

    /// Bitswap is IPFS's own protocol. `ImageRequest` has an offset for earlier releases.
    @Test
    void one_protocol_downloads_files_by_digest_from_members() throws IOException {
        assertThat(filesWith("record \\w*Request\\([^)]*\\b(sha256|digest|blob)\\b[^)]*\\boffset\\b"))
                .containsExactly("BlobProtocol", "ImageRequest");
    }

    /// All others use generated classes: see ADR 20.
    @Test
    void protobuf_is_encoded_by_hand_only_for_a_reason() throws IOException {
        // Packages and classes below network.mycelium.
        List<String> allowed = List.of(
                "wire", // the hand-written codec
                "support.protobuf", // checks bytes before a generated parser reads them
                "libp2p", // core
                "identity", // core
                "component.director", // core
                "repository.blob", // core
                "repository.peers", // core
                "remote", // core
                "nat", // every home node loads it, and would load protobuf-java too
                "bft.core.ledger", // signed requests, and a state that validators hash
                "bft.provider.decision", // evidence in a signed exclusion; a log
                "federation.core.Suspension", // compared by its bytes
                "mycorrhiza.core.packet", // signed bodies, and envelopes with one valid form
                "trust.provider", // signed evidence; a key that is hashed to a peer ID
                "ipfs.core.ipld", // hashed blocks
                "ipfs.core.unixfs", // hashed blocks
                "ipfs.replication", // signed names, pages and placements
                "spores.core", // signed latent records; Raft's entries and snapshots, and the messages that carry them
                "spores.provider", // passes on and inspects the payloads of spores.core; a signed statement
                "kubernetes.provider.store", // signed objects, and their log
                "mycorrhiza.provider.market.MarketStore", // a log whose fields count in their order
                "ipfs.core.bitswap", // reads blocks from the stream without a copy
                "ram.core.message.PieceCodec", // reads pages in place from a reused buffer
                "containers.provider.replicated", // passes each write of a volume on without a copy
                "telemetry.provider.prometheus.RemoteWrite", // stores samples in batches while it reads
                "ipfs.dht", // skips strangers' surplus peers and addresses without allocating them
                "kubernetes.core.schema", // derives the field numbers of foreign messages from its own schemas
                "telemetry.models"); // scans ONNX files in a child JVM without protobuf-java
        Pattern byHand = Pattern.compile("\\b(Proto(Reader|Writer)|Coded(In|Out)putStream)\\b");
        assertThat(ProductSource.all())
                .filteredOn(source -> byHand.matcher(source.text()).find())
                .map(source -> source.file()
                        .toString()
                        .replaceFirst(".*/java/network/mycelium/", "")
                        .replace('/', '.'))
                .isNotEmpty()
                .filteredOn(name -> allowed.stream().noneMatch(prefix -> name.startsWith(prefix + ".")))
                .isEmpty();
        assertThat(filesWith("\\bclass ProtoReader\\b")).containsExactly("ProtoReader");
    }

    /// The two that remain compare other things than the labels of nodes.
    @Test
    void one_class_matches_the_labels_of_nodes() throws IOException {
        assertThat(filesWith("entrySet\\(\\)\\s*\\.containsAll\\(")).containsExactly("Discovery", "TraefikObjects");
    }

    @Test
    void one_class_converts_amounts_for_the_inventory() throws IOException {
        assertThat(filesWith("put\\(\\s*Resource\\.PROCESSORS|Map\\.of\\(\\s*Resource\\.PROCESSORS"))
                .isEmpty();
    }

    @Test
    void each_module_that_gossips_records_stores_them_in_signed_records() throws IOException {
        assertThat(filesWith("new AntiEntropy<"))
                .containsExactlyInAnyOrder("LatentExchange", "MeshDriver", "Gossip", "AlertExchange");
        assertThat(filesWith("new SignedRecords<"))
                .contains("LatentRecords", "CardStore", "Pages", "AlertRecords", "InventoryFiles");
    }

    /// `ProcMetrics` exports every line of these files. `HostSensors` attributes CPU time to processes.
    @Test
    void one_class_probes_the_hosts_memory_load_and_gpus() throws IOException {
        assertThat(filesWith("meminfo\"|\"MemTotal|proc/stat\"|getSystemLoadAverage|\"renderD"))
                .containsExactlyInAnyOrder("HostProbe", "HostSensors", "ProcMetrics");
    }

    /// The others are journals of consensus and blocks, and logs that drop their oldest records.
    @Test
    void one_class_compacts_small_state_in_a_log() throws IOException {
        assertThat(filesWith("\\.truncateBefore\\(\\w"))
                .containsExactlyInAnyOrder(
                        "StateLog",
                        "BlockJournal",
                        "RefusalLog",
                        "BlockLog",
                        "SeriesStore",
                        "StreamLog",
                        "StreamRecords");
    }

    @Test
    void the_director_names_the_live_members_that_run_a_component() throws IOException {
        assertThat(filesWith("nodes\\(\\)\\.stream\\(\\)\\s*\\.filter\\([\\w.]*NodeReport::alive\\)"))
                .containsExactly("Director");
        assertThat(filesWith("&&\\s*\\w+\\.state\\(\\)\\.equals\\(\"ACTIVE\"\\)"))
                .containsExactly("Director");
    }
}
