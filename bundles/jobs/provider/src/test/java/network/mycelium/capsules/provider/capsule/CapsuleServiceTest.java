package network.mycelium.capsules.provider.capsule;

import static network.mycelium.capsules.provider.capsule.TestMembers.ACTION;
import static network.mycelium.capsules.provider.capsule.TestMembers.content;
import static network.mycelium.capsules.provider.capsule.TestMembers.job;
import static network.mycelium.capsules.provider.capsule.TestMembers.result;
import static network.mycelium.capsules.provider.capsule.TestMembers.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.CapsuleException.Reason;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.senary.Senary;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.storage.Blocks;
import network.mycelium.storage.StorageException;
import network.mycelium.storage.Stores;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CapsuleServiceTest {
    @TempDir
    private Path directory;

    private TestMembers members;
    private CapsuleNode oak;

    @BeforeEach
    void open() throws Exception {
        members = new TestMembers(directory);
        oak = members.open("oak");
    }

    @AfterEach
    void close() throws Exception {
        members.close();
    }

    private static void assertRefused(Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        CapsuleException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    private static List<Capsule> chain(CapsuleNode node, int length) throws CapsuleException {
        List<Capsule> chain = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            chain.add(node.capsules.sign(
                    version("notes", "v" + i),
                    i == 0 ? List.of() : List.of(chain.getLast().id())));
        }
        return chain;
    }

    @Test
    void forks_and_merges_look_the_same_before_a_flush_after_it_and_after_a_restart() throws Exception {
        Capsule first = oak.capsules.sign(version("notes", "first"), List.of());
        oak.capsules.sync();
        Capsule left = oak.capsules.sign(version("notes", "left"), List.of(first.id()));
        Capsule right = oak.capsules.sign(version("notes", "right"), List.of(first.id()));
        assertThat(oak.lineage.heads("notes")).containsExactlyInAnyOrder(left, right);
        Capsule merge = oak.capsules.sign(version("notes", "both"), List.of(left.id(), right.id()));
        Consumer<Lineage> check = lineage -> {
            assertThat(lineage.heads("notes")).containsExactly(merge);
            assertThat(lineage.ancestors(merge.id(), 10)).containsExactly(left, right, first);
            assertThat(lineage.descendants(first.id(), 10)).containsExactly(left, right, merge);
            assertThat(lineage.descendants(first.id(), 1)).containsExactly(left);
            assertThat(lineage.history("notes", 3)).containsExactly(merge, right, left);
            assertThat(lineage.producers(content("left"), 10)).containsExactly(left);
            assertThat(lineage.names(10)).containsExactly("notes");
        };
        check.accept(oak.lineage);
        oak.capsules.sync();
        check.accept(oak.lineage);
        members.stop("oak");
        check.accept(members.open("oak").lineage);
    }

    @Test
    void results_are_found_by_action_and_chained_across_a_restart() throws Exception {
        Capsule job = oak.capsules.sign(job(ACTION, 1), List.of());
        Capsule first = oak.capsules.sign(result(job, content("a")), List.of());
        members.stop("oak");
        oak = members.open("oak");
        Capsule second = oak.capsules.sign(result(job, content("b")), List.of());
        assertThat(first.header().previous()).isEmpty();
        assertThat(second.header().previous()).contains(first.id());
        assertThat(second.parents()).containsExactly(job.id());
        assertThat(oak.lineage.results(oak.capsules.idOf(ACTION), 10)).containsExactly(second, first);
    }

    @Test
    void a_capsule_is_stored_only_with_all_its_ancestors() throws Exception {
        List<Capsule> chain = chain(oak, 5);
        CapsuleNode elm = members.open("elm");
        CapsuleNode ash = members.open("ash");
        byte[] last = chain.getLast().encoded();
        assertRefused(Reason.MISSING_ANCESTOR, () -> elm.capsules.add(last, List.of(ash.signers.self())));
        assertRefused(
                Reason.MISSING_ANCESTOR,
                () -> elm.capsules.sign(
                        version("x", "x"), List.of(chain.getFirst().id())));
        assertThat(elm.store.count()).isZero();
        elm.capsules.add(last, List.of(ash.signers.self(), oak.signers.self()));
        assertThat(elm.lineage.history("notes", 10)).isEqualTo(chain.reversed());
        assertThat(ash.capsules.fetch(chain.get(2).id(), List.of())).isEqualTo(chain.get(2));
        assertThat(ash.store.count()).isEqualTo(3);
    }

    @Test
    void other_networks_and_strangers_are_refused_also_as_ancestors_of_another_network() {
        var header = new Capsule.Header("22".repeat(32), Instant.EPOCH, List.of(), Optional.empty());
        Capsule foreign = CapsuleCodec.sign(TestMembers.key("oak"), header, version("notes", "x"));
        assertRefused(Reason.OTHER_NETWORK, () -> oak.capsules.add(foreign.encoded(), List.of()));
        var own = new Capsule.Header(TestMembers.NETWORK, Instant.EPOCH, List.of(), Optional.empty());
        Capsule stranger = CapsuleCodec.sign(TestMembers.key("stranger"), own, version("notes", "x"));
        assertRefused(Reason.NOT_A_MEMBER, () -> oak.capsules.add(stranger.encoded(), List.of()));
        assertThat(oak.store.count()).isZero();
        assertThat(TestMembers.counted(oak, "mycelium_capsules_refused_total", "other_network"))
                .isEqualTo(1);

        // As if the node had been in that network before.
        oak.store.put(foreign, false);
        assertThat(oak.lineage.heads("notes")).isEmpty();
        assertRefused(Reason.MISSING_ANCESTOR, () -> oak.capsules.sign(version("notes", "y"), List.of(foreign.id())));
        assertRefused(Reason.NOT_FOUND, () -> members.open("elm").capsules.fetch(foreign.id(), List.of()));
    }

    @Test
    void a_revoked_signer_is_refused_but_stays_in_the_history_of_a_member() throws Exception {
        Capsule old = members.open("elm").capsules.sign(version("notes", "old"), List.of());
        oak.capsules.fetch(old.id(), List.of());
        Capsule next = oak.capsules.sign(version("notes", "new"), List.of(old.id()));
        members.certify("elm", Access.STANDARD, true);
        CapsuleNode ash = members.open("ash");
        assertRefused(Reason.REVOKED, () -> ash.capsules.add(old.encoded(), List.of()));
        ash.capsules.fetch(next.id(), List.of());
        assertThat(ash.lineage.ancestors(next.id(), 10)).containsExactly(old);
        assertThat(ash.signers.describe(old.signer())).isEqualTo("elm (revoked)");
    }

    @Test
    void a_restricted_member_reads_nothing() throws Exception {
        Capsule secret = oak.capsules.sign(version("notes", "x"), List.of());
        members.certify("guest", Access.RESTRICTED, false);
        CapsuleNode guest = members.open("guest");
        assertRefused(Reason.NOT_FOUND, () -> guest.capsules.fetch(secret.id(), List.of(oak.signers.self())));
    }

    @Test
    void the_signature_of_a_member_without_standard_access_counts_for_nothing() throws Exception {
        members.certify("guest", Access.LIMITED, false);
        Capsule signed = members.open("guest").capsules.sign(version("notes", "x"), List.of());
        assertRefused(Reason.NOT_A_MEMBER, () -> oak.capsules.add(signed.encoded(), List.of()));
        assertThat(oak.signers.describe(signed.signer())).isEqualTo("guest (no standard access)");
    }

    @Test
    @Tag("slow")
    void a_query_refuses_more_capsules_than_fit_in_memory() throws Exception {
        var large = new Action(
                "wasm",
                "wasi-1",
                ACTION.program(),
                List.of("x".repeat(250_000)),
                Map.of(),
                Map.of(),
                Action.Limits.DEFAULT,
                "");
        List<Cid> parents = List.of();
        for (int i = 0; i < 420; i++) {
            parents = List.of(oak.capsules.sign(job(large, i), parents).id());
        }
        Cid last = parents.getFirst();
        assertThat(oak.lineage.ancestors(last, 100)).hasSize(100);
        assertThatThrownBy(() -> oak.lineage.ancestors(last, 1000)).hasMessageContaining("more than 96 MiB");
    }

    @Test
    void short_and_senary_ids_resolve() throws Exception {
        for (Capsule capsule : chain(oak, 40)) {
            String id = capsule.id().toString();
            for (String form : List.of(
                    id,
                    Capsules.brief(capsule.id()),
                    ".." + id.substring(8),
                    Senary.encode(capsule.id().bytes()))) {
                assertThat(oak.capsules.resolve(form)).isEqualTo(capsule.id());
            }
        }
        assertRefused(Reason.NOT_FOUND, () -> oak.capsules.resolve("bafyr..aaaaaaaa"));
        assertRefused(Reason.INVALID, () -> oak.capsules.resolve("notes"));
        assertRefused(Reason.INVALID, () -> oak.capsules.resolve(""));
    }

    @Test
    @Tag("slow")
    void a_node_fetches_only_what_it_missed_after_a_boot() throws Exception {
        List<Capsule> chain = chain(oak, 1500);
        CapsuleNode elm = members.open("elm");
        elm.start();
        await().atMost(Duration.ofMinutes(2)).until(() -> elm.store.count() == 1500);
        members.stop("elm");
        Capsule missed = oak.capsules.sign(
                version("notes", "missed"), List.of(chain.getLast().id()));
        CapsuleNode booted = members.open("elm");
        booted.start();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> booted.lineage.heads("notes").equals(List.of(missed)));
        assertThat(booted.sync.pull(oak.signers.self(), true).received).isZero();
        assertThat(TestMembers.counted(booted, "mycelium_capsules_added_total", "received"))
                .isEqualTo(1);
    }

    @Test
    void a_peer_whose_list_was_rewound_is_compared_from_the_start() throws Exception {
        chain(oak, 3);
        CapsuleNode elm = members.open("elm");
        elm.store.saveCursor(oak.signers.self(), 2, CapsuleCodec.idOf(new byte[0]));
        assertThat(elm.sync.pull(oak.signers.self(), false).received).isEqualTo(3);
    }

    @Test
    void capsules_that_arrive_before_their_signer_is_known_get_a_second_attempt() throws Exception {
        var header = new Capsule.Header(TestMembers.NETWORK, Instant.EPOCH, List.of(), Optional.empty());
        oak.store.put(CapsuleCodec.sign(TestMembers.key("new"), header, version("notes", "x")), false);
        CapsuleNode elm = members.open("elm");
        assertThat(elm.sync.pull(oak.signers.self(), false).refused).isEqualTo(1);
        members.certify("new", Access.STANDARD, false);
        assertThat(elm.sync.pull(oak.signers.self(), false).received).isEqualTo(1);
    }

    /// Stores that count their disk syncs, and fail them on request.
    private static UnaryOperator<Stores> disk(AtomicInteger syncs, AtomicBoolean full) {
        return real -> Fakes.of(Stores.class, Map.of("close", a -> real.close((String) a.getFirst()), "blocks", a -> {
            Blocks blocks = real.blocks((String) a.getFirst(), Blocks.Options.DEFAULT);
            return Proxy.newProxyInstance(
                    Blocks.class.getClassLoader(), new Class<?>[] {Blocks.class}, (_, method, arguments) -> {
                        if (method.getName().equals("note") && arguments[0] instanceof List) {
                            syncs.incrementAndGet();
                            if (full.get()) {
                                throw new StorageException("the disk is full", new IOException());
                            }
                        }
                        return method.invoke(blocks, arguments);
                    });
        }));
    }

    @Test
    void capsules_share_one_disk_sync_and_outlast_a_full_disk() throws Exception {
        var syncs = new AtomicInteger();
        var full = new AtomicBoolean(true);
        CapsuleNode elm = members.open("elm", disk(syncs, full));
        List<Capsule> chain = chain(elm, 100);
        assertThat(syncs).hasValue(0);
        assertRefused(Reason.STORAGE, elm.capsules::sync);
        full.set(false);
        elm.capsules.sync();
        elm.capsules.sync();
        assertThat(syncs).hasValue(2);

        // A failed last flush leaves the disk as a crash does: the block without its notes.
        Capsule lost = elm.capsules.sign(
                version("notes", "lost"), List.of(chain.getLast().id()));
        full.set(true);
        members.stop("elm");
        CapsuleNode again = members.open("elm");
        assertThat(again.capsules.find(lost.id())).isEmpty();
        assertThat(again.lineage.heads("notes")).containsExactly(chain.getLast());
        again.capsules.add(lost.encoded(), List.of());
        assertThat(again.lineage.heads("notes")).containsExactly(lost);
    }

    @Test
    @Tag("slow")
    void a_damaged_capsule_is_reported_and_downloaded_again() throws Exception {
        Capsule capsule = oak.capsules.sign(version("damaged-name", "x"), List.of());
        members.open("elm").capsules.fetch(capsule.id(), List.of());
        members.stop("elm");
        try (Stream<Path> files = Files.walk(directory.resolve("elm"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                int at = HexFormat.of().formatHex(bytes).indexOf(HexFormat.of().formatHex(capsule.encoded()));
                if (at >= 0) {
                    bytes[at / 2 + 20] ^= 1;
                    Files.write(file, bytes);
                }
            }
        }
        CapsuleNode elm = members.open("elm");
        assertThat(elm.capsules.find(capsule.id())).isEmpty();
        assertThat(elm.look().problems()).hasSize(1);
        assertThat(elm.sync.pull(oak.signers.self(), true).received).isEqualTo(1);
        assertThat(elm.capsules.find(capsule.id())).contains(capsule);
        assertThat(elm.look().problems()).isEmpty();
    }

    @Test
    void a_store_at_its_quota_warns_refuses_and_keeps_what_it_has() throws Exception {
        members.quota = 1 << 20;
        CapsuleNode elm = members.open("elm");
        List<Capsule> stored = new ArrayList<>();
        var large = new VersionBody("notes", content("x"), "update", "", VersionBody.Status.ACTIVE, "€".repeat(4096));
        assertRefused(Reason.STORAGE, () -> {
            while (stored.size() < 100) {
                List<Cid> parents =
                        stored.isEmpty() ? List.of() : List.of(stored.getLast().id());
                stored.add(elm.capsules.sign(large, parents));
            }
        });
        assertThat(elm.look().problems().toString()).contains("quota.mib");

        members.stop("elm");
        members.quota = 2 << 20;
        CapsuleNode larger = members.open("elm");
        assertThat(larger.lineage.history("notes", 100)).isEqualTo(stored.reversed());
        larger.capsules.sign(large, List.of(stored.getLast().id()));
        assertThat(larger.look().problems()).isEmpty();
    }
}
