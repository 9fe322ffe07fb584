package network.mycelium.capsules.provider.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.capsules.provider.capsule.TestCapsuleNode;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ExportSet;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.Fakes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestsTest {
    private static final PeerId GUEST = TestCapsuleNode.key("friend").self();
    private static final PeerId MEMBER = TestCapsuleNode.key("elm").self();

    private final TestContent content = new TestContent();
    private final Cid module = content.file("module");
    private final Action wasm = TestContent.wasm(module, Map.of(), Action.Limits.DEFAULT);
    private final JobMembers members =
            new JobMembers(MEMBER, Fakes.of(NetworkIdentity.class, Map.of("isGuest", a -> a.contains(GUEST))));

    private final Set<Cid> exported = new HashSet<>();
    private final List<BiPredicate<PeerId, Cid>> views = new ArrayList<>();

    @SuppressWarnings("unchecked")
    private Optional<ContentSharing> sharing() {
        ExportSet set = Fakes.of(
                ExportSet.class,
                Map.of(
                        "add",
                        a -> export((Cid) a.getFirst()),
                        "contains",
                        a -> exported.contains((Cid) a.getFirst()),
                        "close",
                        Fakes.doing(_ -> exported.clear())));
        return Optional.of(Fakes.of(ContentSharing.class, Map.of("exportSet", _ -> set, "showToGuests", a -> {
            views.add((BiPredicate<PeerId, Cid>) a.getFirst());
            return (AutoCloseable) views::clear;
        })));
    }

    private boolean export(Cid root) throws IOException {
        if (root.equals(TestContent.cid("private"))) {
            throw new IOException("It must not be exported.");
        }
        return exported.add(root);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 1", "4, 2", "5, 3", "6, 3"})
    void guests_stay_below_two_thirds_of_the_runners(int verify, int guests) {
        assertThat(Guests.permitted(JobBody.builder(wasm).verify(verify).build()))
                .isEqualTo(guests);
    }

    @Test
    void no_guest_runs_an_image_or_reads_the_output_of_another_job() {
        assertThat(List.of(
                        JobBody.builder(TestContent.image("alpine")),
                        JobBody.builder(wasm).dependencies(Map.of("data", TestContent.cid("job")))))
                .allSatisfy(job ->
                        assertThat(Guests.permitted(job.verify(3).build())).isZero());
    }

    @Test
    void only_the_guest_of_a_task_may_download_and_only_its_content() throws Exception {
        try (Guests.Shown _ = Guests.show(members, this::sharing, GUEST, List.of(module))) {
            assertThat(views.getFirst().test(GUEST, module)).isTrue();
            assertThat(views.getFirst().test(GUEST, content.file("other"))).isFalse();
            assertThat(views.getFirst().test(TestCapsuleNode.key("stranger").self(), module))
                    .isFalse();
        }
        assertThat(views).isEmpty();
    }

    @Test
    void one_input_that_must_not_be_exported_keeps_all_from_the_guest() {
        assertThatThrownBy(
                        () -> Guests.show(members, this::sharing, GUEST, List.of(module, TestContent.cid("private"))))
                .hasMessageContaining("must not be exported");
        assertThat(views).isEmpty();
        assertThat(exported).isEmpty();
    }

    @Test
    void the_proof_of_possession_is_the_hash_that_the_protocol_describes() throws Exception {
        Cid deep = content.file("deep");
        Cid inner = content.directory(Map.of("x", deep));
        Cid flat = content.file("flat");
        Cid tree = content.directory(Map.of("a", inner, "b", flat));
        Cid last = content.file("last");
        TaskSpec task = TaskSpec.of("", wasm.withInput("z", last).withInput("books", tree));
        var header = new Capsule.Header("", Instant.EPOCH, List.of(), Optional.empty());
        var job = new Capsule(
                TestContent.cid("job"),
                GUEST,
                header,
                JobBody.builder(task.action()).build(),
                new byte[0]);
        var order = new TaskOrder(job, task, List.of(), Optional.empty(), false, ByteString.EMPTY, Optional.empty());

        MessageDigest expected = MessageDigest.getInstance("SHA-256");
        field(expected, "mycelium-job-possession".getBytes(UTF_8));
        field(expected, GUEST.bytes());
        for (Cid entry : List.of(module, tree, inner, flat, deep, last)) {
            field(expected, content.block(entry));
            if (!Set.of(tree, inner).contains(entry)) {
                expected.update(content.block(entry));
            }
        }
        assertThat(Guests.possession(content.store, GUEST, order)).isEqualTo(expected.digest());
    }

    private static void field(MessageDigest digest, byte[] value) {
        digest.update(ByteBuffer.allocate(4).putInt(value.length).array());
        digest.update(value);
    }
}
