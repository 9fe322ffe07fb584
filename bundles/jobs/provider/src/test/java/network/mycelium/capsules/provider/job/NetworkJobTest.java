package network.mycelium.capsules.provider.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.capsules.core.job.wire.JobMessage;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.capsules.provider.job.TestJobNetwork.Answer;
import network.mycelium.capsules.provider.job.TestJobNetwork.Caller;
import network.mycelium.capsules.provider.job.TestJobNetwork.Node;
import network.mycelium.capsules.provider.task.JobSettings;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.node.command.Access;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Jobs of the member `founder` on the members oak, elm and ash, which share one CPU each.
@Timeout(60)
class NetworkJobTest {
    private TestJobNetwork network;
    private Node founder;
    private Node oak;
    private Node elm;
    private Node ash;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        network = new TestJobNetwork(directory);
        founder = network.start("founder");
        oak = network.runner("oak");
        elm = network.runner("elm");
        ash = network.runner("ash");
        network.write("books/a", "one");
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    private void resumeAllBut(Node paused) {
        List.of(founder, oak, elm, ash).stream()
                .filter(node -> !node.equals(paused))
                .forEach(node -> node.wasm.resume.countDown());
    }

    @Test
    void three_members_agree_and_others_find_their_result_in_the_cache() throws Exception {
        Answer answer = founder.run("--input books --verify 3 --output result cat:books copy:books")
                .ok();
        assertThat(answer.out()).isEqualTo("one");
        assertThat(answer.error()).contains("runs on ash, elm, oak.", "3 of 3 agree.", "1 file in result/.");
        await().until(() ->
                oak.pins().isEmpty() && elm.pins().isEmpty() && ash.pins().isEmpty());

        Node late = network.start("late");
        Cid action = founder.jobs.store.all().getFirst().endedTasks().getFirst().action();
        await().until(() -> List.of(oak, elm, ash).stream()
                        .filter(node ->
                                node.capsules.lineage().results(action, 9).size() == 3)
                        .count()
                >= 2);
        assertThat(late.run("--input books --verify 3 cat:books copy:books"))
                .isEqualTo(
                        new Answer(0, "one", "From the cache, signed by ash, elm, oak. --no-cache runs it again.\n"));
    }

    @Test
    void a_forged_result_is_shown_and_reported() throws Exception {
        elm.wasm.forgery = "forged ";
        Answer answer = founder.run("--verify 3 print:true").ok();
        assertThat(answer.out()).isEqualTo("true");
        assertThat(answer.error()).contains("elm signed a result with different output: bafyr", "3 of 4 agree.");
        await().untilAsserted(() -> assertThat(network.trustReports)
                .containsExactlyInAnyOrder("elm ACCURACY WRONG", "oak ACCURACY CORRECT", "ash ACCURACY CORRECT"));
    }

    @Test
    void nothing_is_published_before_all_have_committed() throws Exception {
        resumeAllBut(ash);
        String job = founder.detach("--verify 3 pause print:secret");
        await().until(() -> List.of(oak, elm).stream()
                .allMatch(
                        node -> node.wasm.runs.get() == 1 && node.jobs.summary().contains("0 tasks")));
        assertThat(oak.pins()).isEmpty();
        assertThat(oak.capsules.lineage().descendants(Cid.parse(job), 9)).isEmpty();
        assertThat(founder.job("logs " + job).out()).isEmpty();
    }

    @Test
    void the_result_of_one_member_satisfies_neither_verification_nor_the_cache_of_others() throws Exception {
        oak.wasm.forgery = "forged ";
        assertThat(founder.run("print:true").ok().out()).isEqualTo("forged true");
        oak.wasm.forgery = "";
        assertThat(elm.run("print:true").ok().out()).isEqualTo("true");
        assertThat(founder.run("--verify 2 print:true").ok().out()).isEqualTo("true");
        assertThat(founder.run("print:true").ok())
                .matches(answer -> answer.out().equals("true") && answer.error().startsWith("From the cache"));
    }

    @Test
    void a_cached_result_of_a_revoked_member_is_not_used() throws Exception {
        founder.run("print:a").ok();
        network.certify("oak", Access.STANDARD, true);
        assertThat(founder.run("print:a").ok().error()).contains("runs on elm.");
    }

    @Test
    void few_grants_serve_many_tasks() throws Exception {
        for (int i = 0; i < 60; i++) {
            network.write("items/%02d".formatted(i), i + " ");
        }
        assertThat(founder.run("--each items cat:item").ok().out())
                .startsWith("0 1 2 ")
                .endsWith("58 59 ");
        assertThat(network.market.requests())
                .hasSizeLessThan(10)
                .allMatch(status -> status.request().heldInputBytes().containsKey(founder.id));
        assertThat(List.of(oak, elm, ash)).allMatch(node -> node.wasm.runs.get() > 0);
    }

    @Test
    void a_task_moves_when_its_runner_dies_and_its_output_appears_once() throws Exception {
        resumeAllBut(oak);
        var caller = new Caller();
        var command = new FutureTask<>(
                () -> founder.job(caller, List.of("run", "program.wasm", "print:a", "pause", "print:b")));
        Thread.ofVirtual().start(command);
        await().until(() -> caller.out.size() == 1);
        oak.stop();
        assertThat(command.get().ok().out()).isEqualTo("ab");
        assertThat(elm.wasm.runs).hasValue(1);
    }

    @Test
    void a_task_moves_when_the_owner_takes_its_capacity_back() throws Exception {
        resumeAllBut(oak);
        String job = founder.detach("pause");
        await().until(() -> oak.wasm.running.get() == 1);
        network.market.unshare(oak.id);
        assertThat(founder.job("wait --json " + job).ok().json().getJSONArray("runners"))
                .containsExactly("elm");
        await().until(() -> oak.wasm.running.get() == 0);
    }

    @Test
    void a_job_runs_in_the_grant_that_the_user_names() throws Exception {
        String grant = network.market
                .request(
                        founder.id,
                        ResourceRequest.of(Amounts.of(1, 512), Duration.ofHours(1))
                                .withAccepted(Set.of(ash.id)))
                .id();
        assertThat(founder.run("--grant " + grant + " --each books").ok().error())
                .contains("1 of 1 task succeeded");
        assertThat(ash.wasm.runs).hasValue(1);
        assertThat(network.market.requests())
                .extracting(RequestStatus::state)
                .containsExactly(RequestStatus.State.GRANTED);
        assertThat(founder.run("--grant " + grant + " --memory 1G").error()).contains("the grant has 1 CPU, 512 MiB");

        String job = founder.detach("--grant " + grant + " pause");
        network.market.end(grant, RequestStatus.State.CANCELLED);
        assertThat(founder.job("wait " + job).error()).contains("The market request " + grant + " is cancelled");
    }

    @Test
    void too_few_members_are_reported_at_once() throws Exception {
        network.distrusted.add(elm.id);
        Answer answer = founder.run("--verify 4");
        assertThat(answer.exit()).isEqualTo(125);
        assertThat(answer.error()).contains("--verify 4 requires 4 members", "only ash, founder, oak can");
        assertThat(founder.job("runners").out()).containsPattern("elm .*distrusted");
        assertThat(network.market.requests()).isEmpty();
    }

    @Test
    void a_member_runs_images_only_for_callers_with_the_access_that_its_owner_requires() throws Exception {
        ash.settings = new JobSettings(true, Access.STANDARD, 0.3, Duration.ofDays(1), 1000);
        assertThat(founder.job("run --image alpine").ok().error()).contains("only for members with full access");
        assertThat(List.of(oak, elm, ash))
                .extracting(node -> node.images.runs.get())
                .containsExactly(0, 0, 1);
    }

    private JobReply send(Node from, JobMessage.Builder message) throws IOException {
        try (Stream stream = from.host.open(oak.id, JobWire.PROTOCOL)) {
            JobWire.write(stream, message);
            return JobWire.readReply(stream);
        }
    }

    private JobMessage.Builder orderOfAnEarlierJob() throws Exception {
        founder.run("print:a").ok();
        QueuedJob job = founder.jobs.store.all().getFirst();
        return JobMessage.newBuilder()
                .setType(JobMessage.Type.RUN)
                .setJob(ByteString.copyFrom(job.capsule.encoded()))
                .setAction(ByteString.copyFrom(BodyCodec.encode(job.body.action())))
                .setGrant("r-absent");
    }

    @Test
    void a_runner_declines_what_the_sender_did_not_sign() throws Exception {
        JobMessage.Builder order = orderOfAnEarlierJob();
        byte[] damaged = order.getJob().toByteArray();
        damaged[damaged.length - 1] ^= 1;
        Action other = BodyCodec.decodeAction(order.getAction().toByteArray())
                .withInput("more", founder.content.cidOf(network.files));
        assertThat(List.of(
                        send(elm, order.clone()),
                        send(founder, order.clone().setJob(ByteString.copyFrom(damaged))),
                        send(founder, order.clone().setAction(ByteString.copyFrom(BodyCodec.encode(other)))),
                        send(founder, order.clone().setAction(ByteString.EMPTY)),
                        send(founder, order.clone().clearGrant())))
                .allMatch(reply -> reply.getType() == JobReply.Type.DECLINED);
        assertThatThrownBy(() -> send(founder, JobMessage.newBuilder())).isInstanceOf(IOException.class);
        network.certify("founder", Access.LIMITED, false);
        assertThatThrownBy(() -> send(founder, order)).isInstanceOf(IOException.class);
        assertThat(oak.wasm.runs).hasValue(1);
    }

    @Test
    @Tag("slow")
    void a_runner_requires_a_grant_and_a_trusted_submitter() throws Exception {
        JobMessage.Builder order = orderOfAnEarlierJob();
        assertThat(send(founder, order).getReason()).isEqualTo("This node provides no such grant.");
        network.distrusted.add(founder.id);
        assertThat(send(founder, order).getReason()).contains("trust score");
        assertThat(oak.wasm.runs).hasValue(1);
    }

    @Test
    @Tag("slow")
    void a_cache_entry_whose_output_is_gone_is_a_miss() throws Exception {
        Capsule job = founder.jobs
                .store
                .stored(Cid.parse(founder.detach("pause print:true")))
                .orElseThrow()
                .capsule;
        founder.job("cancel " + job.id()).ok();
        Cid lost = founder.content.cidOf(network.files.resolve("books/a"));
        var outcome = new Outcome(0, "", Optional.empty(), Optional.of(lost), Optional.empty(), 1);
        for (Node signer : List.of(oak, elm)) {
            Capsules capsules = signer.jobs.capsules;
            capsules.add(job.encoded(), List.of());
            Capsule result = capsules.sign(
                    new ResultBody(job.id(), "", ((JobBody) job.body()).action(), outcome, ResultBody.Usage.NONE),
                    List.of());
            founder.jobs.capsules.add(result.encoded(), List.of());
        }
        resumeAllBut(founder);
        assertThat(founder.run("pause print:true").ok().out()).isEqualTo("true");
    }

    @Test
    @Tag("slow")
    void a_restarted_submitter_cancels_its_old_requests_and_resumes() throws Exception {
        String job = founder.detach("--verify 3 pause print:a");
        await().until(() -> List.of(oak, elm, ash).stream().allMatch(node -> node.wasm.running.get() == 1));
        ResourceRequest old = network.market.requests().getFirst().request();
        founder.stop();
        network.awaitNothingRuns();
        // After a crash, the market would restore this request.
        network.market.request(founder.id, old);

        founder = network.start("founder");
        resumeAllBut(founder);
        assertThat(founder.job("wait " + job).ok().error()).contains("3 of 3 agree.");
        network.awaitNothingRuns();
    }
}
