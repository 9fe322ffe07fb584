package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.mycelium.libp2p.Stream;
import network.mycelium.node.command.Access;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Condition.Unchanged;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Get;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Command.Advance;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Elapsed;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Election;
import network.mycelium.spores.core.store.Expiry;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.core.store.Result.Reason;
import network.mycelium.spores.core.store.Result.Refused;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.core.store.SystemKeys;
import network.mycelium.spores.provider.access.AccessRules;
import network.mycelium.spores.provider.access.Standing;
import network.mycelium.spores.provider.access.WorkloadKeys;
import network.mycelium.spores.provider.client.Answer.Batched;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Elsewhere;
import network.mycelium.spores.provider.client.Answer.Found;
import network.mycelium.spores.provider.client.Answer.Inspected;
import network.mycelium.spores.provider.client.Answer.Refusal;
import network.mycelium.spores.provider.client.Request.Batch;
import network.mycelium.spores.provider.client.Request.Inspect;
import network.mycelium.spores.provider.client.Request.Poll;
import network.mycelium.spores.provider.client.Request.Read;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.spores.provider.client.Request.Transfer;
import network.mycelium.spores.provider.raft.TestGroup;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Peers that write their frames by hand, to a group of one. The peer's number is its access.
class ServerTest {
    private static final int RESTRICTED = 10;
    private static final int READER = 11;
    private static final int MEMBER = 13;
    private static final int OTHER = 23;
    private static final int OPERATOR = 14;

    @TempDir
    Path folder;

    private TestGroup group;

    @BeforeEach
    void start() throws Exception {
        group = new TestGroup(folder, 1);
        group.leader();
        var server = new Server(
                group.seenBy(1),
                peer -> {
                    for (int node : new int[] {RESTRICTED, READER, MEMBER, OTHER, OPERATOR}) {
                        if (peer.equals(TestGroup.id(node))) {
                            return Access.values()[node % 10];
                        }
                    }
                    return Access.RESTRICTED;
                },
                _ -> false,
                (_, _) -> Standing.UNDEPLOYED,
                List::of);
        group.host(1).handle(Server.PROTOCOL, server);
    }

    @AfterEach
    void stop() throws Exception {
        group.close();
    }

    private Answer send(int from, byte[] frame) throws IOException {
        group.host(from).connect(TestGroup.id(1), group.host(1).addresses());
        try (Stream stream = group.host(from).open(TestGroup.id(1), Server.PROTOCOL)) {
            stream.timeout(Duration.ofSeconds(20));
            stream.write(frame, 0, frame.length);
            stream.closeWrite();
            return Messages.answer(Delimited.read(stream.input(), Server.MAX_ANSWER));
        }
    }

    private Answer ask(int from, Request request) throws IOException {
        return send(from, Delimited.frame(Messages.encode(request)));
    }

    private Answer submit(int from, Command command) throws IOException {
        return ask(from, new Submit(command));
    }

    private static Kind refused(Answer answer) {
        return ((Refusal) answer).kind();
    }

    @Test
    void each_gets_what_its_certificate_allows() throws Exception {
        var read = new Read(Range.prefix(""), 10, false);
        assertThat(refused(ask(RESTRICTED, read))).isEqualTo(Kind.DENIED);
        assertThat(refused(ask(99, read))).isEqualTo(Kind.DENIED);
        assertThat(ask(READER, read)).isInstanceOf(Found.class);
        assertThat(refused(submit(READER, new Open(1_000)))).isEqualTo(Kind.DENIED);
        assertThat(submit(MEMBER, new Open(1_000))).isInstanceOf(Changed.class);
        assertThat(refused(submit(MEMBER, new Advance(1_000)))).isEqualTo(Kind.DENIED);
        assertThat(refused(ask(MEMBER, new Transfer("")))).isEqualTo(Kind.DENIED);
        assertThat(submit(OPERATOR, new Advance(1_000))).isInstanceOf(Changed.class);
        assertThat(((Inspected) ask(READER, new Inspect(true))).state().revision())
                .isEqualTo(1_000);
        assertThat(refused(ask(OPERATOR, new Transfer("")))).isEqualTo(Kind.INVALID);
        var free = new Commit(1, 1, 1, Transaction.of(new Delete(Range.prefix("fences/"))));
        assertThat(refused(submit(MEMBER, free))).isEqualTo(Kind.DENIED);
        assertThat(submit(OPERATOR, free)).isInstanceOf(Changed.class);
    }

    @Test
    void nobody_uses_the_session_of_another() throws Exception {
        // What the peer says of the owner does not count.
        var opened =
                (Changed) submit(MEMBER, new Open(60_000, TestGroup.id(OTHER).toString()));
        long session = ((Done) opened.result()).revision();
        for (Command command : new Command[] {
            new Close(session), new Commit(session, 1, 1, Transaction.of(new Put("a", new byte[1], true)))
        }) {
            assertThat(((Refused) ((Changed) submit(OTHER, command)).result()).reason())
                    .isEqualTo(Reason.SESSION_ENDED);
        }
        assertThat(((Changed) submit(MEMBER, new Close(session))).result()).isInstanceOf(Done.class);
    }

    @Test
    void each_transaction_of_a_batch_is_checked_and_applied_once() throws Exception {
        long own = ((Done) ((Changed) submit(MEMBER, new Open(60_000))).result()).revision();
        long foreign = ((Done) ((Changed) submit(OTHER, new Open(60_000))).result()).revision();
        var put = Transaction.of(new Put("a", new byte[1], false));
        var batch = new Batch(List.of(
                new Commit(own, 1, 1, put),
                new Commit(own, 2, 1, Transaction.of(new Delete(Range.prefix("fences/")))),
                new Commit(foreign, 1, 1, put),
                new Commit(own, 3, 1, put)));

        List<Answer> answers = ((Batched) ask(MEMBER, batch)).answers();

        long revision = ((Done) ((Changed) answers.get(0)).result()).revision();
        assertThat(refused(answers.get(1))).isEqualTo(Kind.DENIED);
        assertThat(((Refused) ((Changed) answers.get(2)).result()).reason()).isEqualTo(Reason.SESSION_ENDED);
        assertThat(answers.get(3)).isEqualTo(new Changed(new Done(true, revision + 1, List.of())));
        assertThat(ask(MEMBER, batch)).isEqualTo(new Batched(answers));
        assertThat(refused(ask(READER, batch))).isEqualTo(Kind.DENIED);
    }

    @Test
    void a_batch_that_is_too_long_or_has_anything_but_writes_is_refused() throws Exception {
        byte[] write =
                Messages.encode(new Submit(new Commit(1, 1, 1, Transaction.of(new Put("a", new byte[1], false)))));
        for (List<byte[]> requests : List.of(
                Collections.nCopies(Server.MAX_BATCH + 1, write),
                List.of(Messages.encode(new Submit(new Advance(1_000)))),
                List.of(Messages.encode(new Submit(new Commit(1, 1, 1, Transaction.of(new Get(Range.of("a"), 1)))))))) {
            assertThat(refused(send(MEMBER, Delimited.frame(Messages.batch(requests)))))
                    .isEqualTo(Kind.INVALID);
        }
    }

    @Test
    void what_makes_no_sense_is_refused_and_the_group_goes_on() throws Exception {
        assertThat(refused(submit(OPERATOR, new Elapsed(1_000_000)))).isEqualTo(Kind.INVALID);
        assertThat(refused(submit(MEMBER, new Open(Long.MAX_VALUE)))).isEqualTo(Kind.INVALID);
        assertThat(refused(submit(MEMBER, new Open(0)))).isEqualTo(Kind.INVALID);
        long seed = Seeds.first();
        var random = new Random(seed);
        byte[] good = Messages.encode(new Read(Range.prefix("abc"), 10, false));
        for (int i = 0; i < 200; i++) {
            byte[] bad = good.clone();
            bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
            assertThat(send(MEMBER, Delimited.frame(bad))).isNotNull();
        }
        byte[] endless = {(byte) 0xff, (byte) 0xff, (byte) 0xff, 0x7f};
        org.assertj.core.api.Assertions.assertThatThrownBy(() -> send(MEMBER, endless))
                .isInstanceOf(IOException.class);
        assertThat(ask(READER, new Read(Range.prefix(""), 10, false))).isInstanceOf(Found.class);
    }

    @Test
    void a_node_that_has_no_part_in_the_group_says_so() throws Exception {
        var outside = new Server(
                group.seenBy(READER), peer -> Access.FULL, _ -> false, (_, _) -> Standing.UNDEPLOYED, List::of);
        assertThat(outside.answer(TestGroup.id(1), new Inspect(true)))
                .isInstanceOfSatisfying(
                        Elsewhere.class,
                        elsewhere -> assertThat(elsewhere.why()).contains("no part in the group"));
    }

    private long sequence;

    private long open(int from) throws IOException {
        return ((Done) ((Changed) submit(from, new Open(600_000))).result()).revision();
    }

    private Answer commit(int from, long session, Transaction transaction) throws IOException {
        return submit(from, new Commit(session, ++sequence, sequence, transaction));
    }

    @Test
    void a_rule_guards_a_prefix_with_its_locks_and_deadlines() throws Exception {
        long member = open(MEMBER);
        Put rule = new AccessRules.Rule("db/", Access.STANDARD, Access.FULL).put();
        assertThat(refused(commit(MEMBER, member, Transaction.of(rule)))).isEqualTo(Kind.DENIED);
        commit(OPERATOR, open(OPERATOR), Transaction.of(rule));

        for (Request request : List.of(
                new Read(Range.of("db/password"), 1, false),
                new Read(Range.prefix(""), 1, true),
                new Poll(Range.prefix("d"), 0, 0))) {
            assertThat(refused(ask(READER, request))).isEqualTo(Kind.DENIED);
            assertThat(ask(MEMBER, request)).isNotInstanceOf(Refusal.class);
        }
        assertThat(ask(READER, new Read(Range.prefix("app/"), 1, false))).isInstanceOf(Found.class);
        for (Transaction write : List.of(
                Transaction.of(Put.text("db/a", "1")),
                Transaction.when(new Unchanged("a", 1)).otherwise(new Delete(Range.prefix("d"))),
                Transaction.of(Expiry.of("db/a", Instant.EPOCH)),
                new Election("db").join(member, new byte[0]))) {
            assertThat(refused(commit(MEMBER, member, write))).isEqualTo(Kind.DENIED);
        }
        assertThat(commit(MEMBER, member, Transaction.of(Put.text("app/a", "1"), Expiry.of("app/a", Instant.EPOCH))))
                .isInstanceOf(Changed.class);
    }

    @Test
    void a_member_touches_neither_the_managers_nor_the_lock_of_another() throws Exception {
        long member = open(MEMBER);
        long other = open(OTHER);
        var lock = new Election("jobs");
        assertThat(commit(OTHER, other, lock.join(other, new byte[0]))).isInstanceOf(Changed.class);
        for (Transaction write : List.of(
                Transaction.of(new Delete(Range.prefix("managers/"))),
                Transaction.when(new Unchanged("managers/network", 0)).then(Put.text("managers/network", "me")),
                Transaction.of(Expiry.of("managers/network", Instant.EPOCH)),
                Transaction.of(new Delete(SystemKeys.ALL)),
                lock.leave(other, 1))) {
            assertThat(refused(commit(MEMBER, member, write))).isEqualTo(Kind.DENIED);
        }
        assertThat(commit(OTHER, other, lock.leave(other, 1))).isInstanceOf(Changed.class);
    }

    @Test
    void results_that_sessions_keep_are_limited_in_bytes() {
        var store = new Store(Store.Limits.DEFAULT);
        store.apply(new Open(1_000));
        store.apply(new Commit(1, 1, 1, Transaction.of(new Put("a", new byte[1 << 20], false))));
        var admission = new Admission("peer", Access.FULL, false, new WorkloadKeys("peer", List.of(), Map.of()));
        Transaction read = Transaction.of(new Get(Range.of("a"), 1));
        for (int number = 2; number < 65; number++) {
            var commit = new Commit(1, number, 1, read);
            assertThat(admission.refusal(store, new Submit(commit))).isEmpty();
            store.apply(commit);
        }
        assertThat(admission.refusal(store, new Submit(new Commit(1, 65, 1, read))))
                .isPresent();
        assertThat(admission.refusal(store, new Submit(new Commit(1, 64, 1, read))))
                .isEmpty();
        assertThat(admission.refusal(store, new Submit(new Commit(1, 65, 65, read))))
                .isEmpty();
    }
}
