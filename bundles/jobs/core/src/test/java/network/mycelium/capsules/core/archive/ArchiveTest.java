package network.mycelium.capsules.core.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.capsules.core.format.TestCapsules.ACTION;
import static network.mycelium.capsules.core.format.TestCapsules.NETWORK;
import static network.mycelium.capsules.core.format.TestCapsules.content;
import static network.mycelium.capsules.core.format.TestCapsules.job;
import static network.mycelium.capsules.core.format.TestCapsules.result;
import static network.mycelium.capsules.core.format.TestCapsules.sign;
import static network.mycelium.capsules.core.format.TestCapsules.version;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules.Standing;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.capsules.VersionBody.Status;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.format.Mutations;
import network.mycelium.capsules.core.format.TestCapsules;
import network.mycelium.capsules.core.lineage.Traversal;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.car.CarWriter;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ArchiveTest {
    private final Capsule job = sign(1, job(ACTION));
    private final Capsule oak = sign(2, result(job, "words"), job);
    private final Capsule elm = sign(3, result(job, "words"), job);
    private final Map<Cid, byte[]> files = Stream.of("program", "books", "words")
            .collect(Collectors.toMap(TestCapsules::content, text -> text.getBytes(UTF_8)));

    private byte[] write(boolean withData, Capsule... rootFirst) throws IOException {
        var out = new ByteArrayOutputStream();
        ArchiveWriter.write(
                rootFirst[0].id(),
                List.of(rootFirst),
                new byte[] {1},
                withData ? Optional.of(files::get) : Optional.empty(),
                out);
        return out.toByteArray();
    }

    private static Archive read(byte[] bytes) throws IOException, CapsuleException {
        return Archive.read(new ByteArrayInputStream(bytes), TestCapsules.SIGNATURES);
    }

    private void assertRefused(String problem, Capsule... rootFirst) {
        assertThatThrownBy(() -> Verdict.of(read(write(false, rootFirst)), NETWORK, _ -> Standing.MEMBER))
                .isInstanceOf(CapsuleException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void each_member_that_agrees_counts_once() throws Exception {
        Capsule again = sign(1, job(ACTION), job);
        Archive archive = read(write(true, oak, elm, job, again, sign(3, result(again, "words"), again)));
        assertThat(archive.root()).isEqualTo(oak);
        assertThat(archive.hasData()).isTrue();
        assertThat(Verdict.of(archive, NETWORK, _ -> Standing.MEMBER))
                .isEqualTo(new Verdict(List.of(oak.signer(), elm.signer()), List.of(), List.of(), 3));
    }

    @Test
    void a_revoked_signer_is_reported_and_not_counted() throws Exception {
        Function<PeerId, Standing> standing = peer -> peer.equals(oak.signer()) ? Standing.REVOKED : Standing.MEMBER;
        assertThat(Verdict.of(read(write(false, oak, elm, job)), NETWORK, standing))
                .isEqualTo(new Verdict(List.of(elm.signer()), List.of(oak.signer()), List.of(), 3));
        assertThatThrownBy(() -> Verdict.of(read(write(false, oak, job)), NETWORK, standing))
                .hasMessageContaining("was revoked");
        assertThatThrownBy(() -> Verdict.of(read(write(false, oak, job)), NETWORK, _ -> Standing.UNKNOWN))
                .hasMessageContaining("is not a member");
    }

    @Test
    void the_archive_of_a_job_counts_the_members_that_agree_on_each_task() throws Exception {
        Capsule liar = sign(4, result(job, "lies"), job);
        assertThat(JobResults.of(read(write(false, job, liar, oak, elm)), _ -> Standing.MEMBER))
                .isEqualTo(new JobResults(1, 0, List.of(oak.signer(), elm.signer())));
        assertThat(JobResults.of(read(write(false, job, oak)), _ -> Standing.REVOKED))
                .isEqualTo(new JobResults(0, 0, List.of()));
    }

    @Test
    void another_kind_of_file_is_named_as_such() {
        assertThatThrownBy(() -> read(CapsuleCodec.toCose(oak))).hasMessageContaining("not a .seigr file");
    }

    @Test
    void a_missing_ancestor_is_refused() {
        assertRefused("The ancestor %s is missing".formatted(job.id()), oak, elm);
    }

    @Test
    void a_capsule_of_another_network_is_refused() {
        assertRefused("another network", oak, job, sign(3, "22".repeat(32), result(job, "words"), job));
    }

    @Test
    void a_dissenting_or_unrelated_capsule_is_refused() {
        assertRefused("unrelated", oak, job, sign(3, result(job, "lies"), job));
        assertRefused("unrelated", oak, job, sign(3, version("notes", "words")));
    }

    @Test
    void a_result_that_does_not_fit_its_job_is_refused() {
        ResultBody honest = result(job, "words");
        var other =
                new ResultBody(job.id(), "", ACTION.withInput("extra", content("x")), honest.outcome(), honest.usage());
        assertRefused("is not that of the job", sign(2, other, job), job);
        assertRefused("is not among its parents", sign(2, honest));
    }

    @Test
    void missing_or_wrong_data_is_refused() throws Exception {
        byte[] whole = write(true, oak, job);
        int lastSection = 1 + content("words").bytes().length + "words".length();
        assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length - lastSection)))
                .hasMessageContaining("is missing");
        files.put(content("books"), new byte[1]);
        assertThatThrownBy(() -> write(true, oak, job)).hasMessageContaining("does not match its CID");
    }

    @Test
    @Tag("slow")
    void no_mutated_archive_is_accepted() throws Exception {
        byte[] original = write(true, oak, elm, job);
        var random = new Random(Seeds.first());
        for (int i = 0; i < Seeds.rounds(3000); i++) {
            byte[] mutant = Mutations.of(original, random);
            assertThatThrownBy(() -> read(mutant), "mutation %d", i).isInstanceOf(CapsuleException.class);
        }
    }

    @Test
    void a_deep_history_is_ordered_without_recursion() {
        List<Capsule> chain = new ArrayList<>();
        for (int i = 0; i < 50_000; i++) {
            var header = new Capsule.Header(
                    "",
                    TestCapsules.TIME,
                    i == 0 ? List.of() : List.of(chain.getLast().id()),
                    Optional.empty());
            chain.add(new Capsule(content("" + i), job.signer(), header, job.body(), new byte[0]));
        }
        assertThat(Traversal.parentsFirst(chain.reversed()).equals(chain)).isTrue();
    }

    @Test
    void a_stranger_cannot_lower_the_number_of_required_runners() throws Exception {
        var easy = JobBody.builder(ACTION).build();
        Capsule forgedJob = sign(9, easy);
        Capsule forged = sign(9, result(forgedJob, "words"), forgedJob);
        Archive archive = read(write(false, forged, forgedJob, oak, job));
        Verdict verdict =
                Verdict.of(archive, NETWORK, peer -> peer.equals(forged.signer()) ? Standing.UNKNOWN : Standing.MEMBER);
        assertThat(verdict.vouching()).containsExactly(oak.signer());
        assertThat(verdict.required()).isEqualTo(3);
        assertThat(Verdict.of(archive, NETWORK, _ -> Standing.MEMBER).required())
                .isEqualTo(1);
    }

    @Test
    void small_capsules_that_would_fill_the_heap_are_refused() throws Exception {
        List<String> arguments = Collections.nCopies(250_000, "");
        var action = new Action("wasm", "", ACTION.program(), arguments, Map.of(), Map.of(), ACTION.limits(), "");
        Capsule first = sign(1, job(action));
        Capsule second = sign(1, job(action), first);
        Capsule third = sign(1, job(action), second);
        assertThatThrownBy(() -> write(false, third, second, first)).hasMessageContaining("16 MiB");

        var out = new ByteArrayOutputStream();
        var car = new CarWriter(out, List.of(third.id()));
        byte[] manifest = DagCbor.encode(new Ipld.Fields(Map.of(
                "seigr", new Ipld.Int(1),
                "capsules", new Ipld.Int(3),
                "membership", new Ipld.Bytes(new byte[0]),
                "data", new Ipld.Bool(false))));
        for (byte[] block : List.of(manifest, first.encoded(), second.encoded(), third.encoded())) {
            car.put(new Block(CapsuleCodec.idOf(block), block));
        }
        assertThatThrownBy(() -> read(out.toByteArray())).hasMessageContaining("16 MiB");
    }

    @Test
    @Tag("slow")
    void data_with_too_many_blocks_is_refused() {
        Optional<Cid> next = Optional.empty();
        for (int block = 0; block <= WantedBlocks.MAX_BLOCKS / 20_000; block++) {
            List<Ipld> links = new ArrayList<>();
            next.ifPresent(cid -> links.add(new Ipld.Link(cid)));
            for (int i = 0; i < 20_000; i++) {
                links.add(new Ipld.Link(content(block + " " + i)));
            }
            byte[] bytes = DagCbor.encode(new Ipld.Items(links));
            next = Optional.of(CapsuleCodec.idOf(bytes));
            files.put(next.get(), bytes);
        }
        Cid root = next.orElseThrow();
        var wanted = new WantedBlocks(List.of(sign(1, new VersionBody("x", root, "create", "", Status.ACTIVE, ""))));
        assertThatThrownBy(() -> {
                    for (Cid cid = root; ; ) {
                        wanted.arrive(new Block(cid, files.get(cid)));
                        cid = Links.of(new Block(cid, files.get(cid))).getFirst();
                    }
                })
                .hasMessageContaining("200,000 blocks");
    }
}
