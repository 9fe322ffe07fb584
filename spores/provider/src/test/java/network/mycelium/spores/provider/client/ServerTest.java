package network.mycelium.spores.provider.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.core.wire.Delimited;
import network.mycelium.node.command.Access;
import network.mycelium.spores.CoordinationException.Kind;
import network.mycelium.spores.Range;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation.Delete;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command;
import network.mycelium.spores.core.store.Command.Advance;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Elapsed;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Result.Done;
import network.mycelium.spores.core.store.Result.Reason;
import network.mycelium.spores.core.store.Result.Refused;
import network.mycelium.spores.provider.client.Answer.Changed;
import network.mycelium.spores.provider.client.Answer.Elsewhere;
import network.mycelium.spores.provider.client.Answer.Found;
import network.mycelium.spores.provider.client.Answer.Inspected;
import network.mycelium.spores.provider.client.Answer.Refusal;
import network.mycelium.spores.provider.client.Request.Inspect;
import network.mycelium.spores.provider.client.Request.Read;
import network.mycelium.spores.provider.client.Request.Submit;
import network.mycelium.spores.provider.client.Request.Transfer;
import network.mycelium.spores.provider.raft.TestGroup;
import network.mycelium.testing.Seeds;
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
        var server = new Server(group.seenBy(1), peer -> {
            for (int node : new int[] {RESTRICTED, READER, MEMBER, OTHER, OPERATOR}) {
                if (peer.equals(TestGroup.id(node))) {
                    return Access.values()[node % 10];
                }
            }
            return Access.RESTRICTED;
        });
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
        assertThat(((Inspected) ask(READER, new Inspect())).state().revision()).isEqualTo(1_000);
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
        var outside = new Server(group.seenBy(READER), peer -> Access.FULL);
        assertThat(outside.answer(TestGroup.id(1), new Inspect()))
                .isInstanceOfSatisfying(
                        Elsewhere.class,
                        elsewhere -> assertThat(elsewhere.why()).contains("no part in the group"));
    }
}
