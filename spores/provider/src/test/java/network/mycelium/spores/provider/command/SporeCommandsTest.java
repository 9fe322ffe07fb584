package network.mycelium.spores.provider.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.Fakes;
import network.mycelium.node.TestCommands;
import network.mycelium.node.TestCommands.Answer;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.JsonText;
import network.mycelium.spores.KeyValue;
import network.mycelium.spores.Lock;
import network.mycelium.spores.Transaction;
import network.mycelium.spores.Transaction.Operation;
import network.mycelium.spores.Transaction.Operation.Put;
import network.mycelium.spores.core.store.Command.Close;
import network.mycelium.spores.core.store.Command.Commit;
import network.mycelium.spores.core.store.Command.Open;
import network.mycelium.spores.core.store.Store;
import network.mycelium.spores.provider.backup.Backup;
import network.mycelium.spores.provider.backup.SavedKeys;
import network.mycelium.spores.provider.client.GroupCoordination;
import network.mycelium.spores.provider.client.TestClients;
import network.mycelium.spores.provider.raft.Group;
import network.mycelium.spores.provider.raft.KeyReaper;
import network.mycelium.spores.provider.raft.TestGroup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands as a shell gives them, on the only member of a group.
class SporeCommandsTest {
    private static final NetworkIdentity IDENTITY = Fakes.of(
            NetworkIdentity.class,
            Map.of(
                    "network",
                    none -> Optional.empty(),
                    "member",
                    peer -> Optional.empty(),
                    "members",
                    none -> List.of()));

    @TempDir
    Path folder;

    private TestGroup group;
    private GroupCoordination coordination;
    private GroupCommands about;
    private List<CommandGroup> commands;

    @BeforeEach
    void start() throws Exception {
        group = new TestGroup(folder, 1);
        group.leader();
        coordination = TestClients.on(group, 1);
        var reads = new KeyCommands(IDENTITY);
        reads.coordination = coordination;
        var writes = new WriteCommands(IDENTITY, group.host(1));
        writes.coordination = coordination;
        var locks = new LockCommands(IDENTITY, group.host(1));
        locks.coordination = coordination;
        var rules = new AccessCommands(IDENTITY);
        rules.coordination = coordination;
        rules.admin = coordination;
        var members = new MemberCommands(IDENTITY);
        members.coordination = coordination;
        members.admin = coordination;
        var backups = new BackupCommands(new SavedKeys(folder.resolve("saved")));
        backups.coordination = coordination;
        backups.admin = coordination;
        about = new GroupCommands(IDENTITY);
        about.admin = coordination;
        about.addSource(new PrimarySource(coordination, coordination));
        commands = List.of(reads, writes, locks, rules, members, backups, about);
    }

    private Answer run(String... words) {
        return as(Access.FULL, words);
    }

    private Answer as(Access caller, String... words) {
        CommandGroup owner = commands.stream()
                .filter(one -> one.commands().commands().stream()
                        .anyMatch(command -> command.name().equals(words[1])))
                .findFirst()
                .orElseThrow();
        return new TestCommands(new CommandGroup() {
                    @Override
                    public CommandList commands() {
                        return owner.commands();
                    }

                    @Override
                    public Object run(String command, Arguments arguments, PrintStream out) throws Exception {
                        return owner.run(command, arguments.givenWith(caller), out);
                    }
                })
                .run(words);
    }

    @AfterEach
    void stop() throws Exception {
        group.close();
    }

    private String spore(String... words) {
        Answer answer = run(words);
        assertThat(answer.err()).isEmpty();
        return answer.out();
    }

    @Test
    void keys_are_set_read_and_deleted() {
        assertThat(spore("spore", "put", "app/a", "1", "--json")).isEqualTo("{\"revision\":1}\n");
        assertThat(spore("spore", "get", "app/a", "--json"))
                .isEqualTo("[{\"key\":\"app/a\",\"value\":\"1\",\"created\":1,\"modified\":1,\"session\":0,"
                        + "\"age seconds\":null,\"expires\":null,\"more\":false}]\n");
        assertThat(spore("spore", "put", "app/a", "2", "--if", "1")).contains("is set");
        assertThat(run("spore", "put", "app/a", "3", "--if", "1").err()).contains("was changed");
        assertThat(run("spore", "put", "app/a", "3", "--if", "x").exit()).isEqualTo(64);
        assertThat(spore("spore", "get", "app/", "--prefix", "--stale")).contains("app/a", "2");
        assertThat(spore("spore", "delete", "app/", "--prefix", "--json")).isEqualTo("{\"deleted\":1}\n");
        assertThat(run("spore", "get", "app/a").err()).isEqualTo("There is no key app/a.");
    }

    @Test
    void a_watch_tells_changes_from_a_revision_on() {
        spore("spore", "put", "a", "1");
        spore("spore", "delete", "a");
        assertThat(spore("spore", "watch", "a", "--after", "0", "--count", "2")).isEqualTo("1 a = 1\n2 a is deleted\n");
        assertThat(spore("spore", "watch", "a", "--after", "1", "--count", "1", "--json"))
                .isEqualTo("{\"revision\":2,\"key\":\"a\",\"value\":null}\n");
    }

    @Test
    @Tag("slow")
    void a_waiter_whose_session_ends_joins_the_queue_again() throws Exception {
        coordination.open(Duration.ofHours(1)).lock("db", new byte[0], Duration.ZERO);
        Thread command = Thread.startVirtualThread(() -> run("spore", "lock", "db", "--wait", "1h"));
        await().until(() -> spore("spore", "locks").matches("(?s).*db +waits +2 +2 .*"));
        group.group(1).orElseThrow().submit(new Close(2)).get();
        await().atMost(Duration.ofSeconds(90))
                .until(() -> spore("spore", "locks").matches("(?s).*db +waits +\\d+ +3 .*"));
        command.interrupt();
    }

    @Test
    void a_lock_is_held_until_its_command_is_ended() throws Exception {
        var answer = new CompletableFuture<Answer>();
        Thread command = Thread.startVirtualThread(() -> answer.complete(run("spore", "lock", "db", "--value", "me")));
        // Once it has the lock it waits without end.
        await().until(() -> command.getState() == Thread.State.WAITING
                && coordination.holder("db").isPresent());
        assertThat(new TestCommands(about).run("spore", "why", "db").out()).contains("lock held by me");
        assertThat(spore("spore", "locks")).containsPattern("db +holds +1 +1 +me");
        assertThat(spore("spore", "get", "", "--prefix")).isEqualTo("(none)\n");
        assertThat(spore("spore", "delete", "db/", "--prefix")).isEqualTo("deleted  0\n");
        assertThat(coordination.read(Lock.range("db"), 9).keys()).hasSize(1);
        assertThat(run("spore", "lock", "db", "--wait", "0").err()).contains("held by me");
        command.interrupt();
        assertThat(answer.get(30, TimeUnit.SECONDS).out()).startsWith("db is held, with the token");
        assertThat(coordination.holder("db")).isEmpty();
    }

    @Test
    void status_and_members_tell_who_keeps_what() {
        await().untilAsserted(() -> assertThat(run("spore", "status", "--json").out())
                .startsWith("[{\"spore\":\"primary\",\"authority\":1,\"state\":\"1 members"));
        assertThat(run("spore", "members", "--json").out())
                .contains(TestGroup.id(1) + "\",\"role\":\"leads\",\"term\":1,\"index\":", "\"state\":\"ok\"");
        assertThat(run("spore", "why", "nothing").err()).contains("No reachable spore");
        assertThat(run("spore", "transfer").err()).contains("no other member votes");
    }

    @Test
    void keys_come_back_from_a_backup_and_revisions_go_on() throws Exception {
        for (int i = 0; i < 250; i++) {
            spore("spore", "put", "k/" + i, "" + i);
        }
        spore("spore", "put", "fences/epoch", "1");
        String file = folder.resolve("backup").toString();
        assertThat(run("spore", "backup", file).out()).startsWith("Wrote 250 keys of revision 251");
        spore("spore", "delete", "k/1", "--prefix");
        spore("spore", "put", "k/2", "other");
        spore("spore", "put", "new", "1");
        spore("spore", "put", "fences/epoch", "2");
        Answer asked = run("spore", "restore", file);
        assertThat(asked.exit()).isOne();
        assertThat(asked.out()).contains("and 91 more", "Keys to overwrite: k/2", "Keys to delete: new");
        assertThat(coordination.get("new")).isPresent();
        long before = coordination.put("new", new byte[1]);
        assertThat(spore("spore", "restore", file, "--yes")).contains("111 added, 1 overwritten, 1 deleted");
        assertThat(Backup.read(folder.resolve("saved/before-restore-" + before)).keys())
                .extracting(KeyValue::key)
                .contains("new");
        assertThat(Backup.take(coordination).keys()).hasSize(250);
        assertThat(coordination.get("fences/epoch").orElseThrow().text()).isEqualTo("2");
        assertThat(coordination.get("k/2").orElseThrow().text()).isEqualTo("2");
        assertThat(coordination.get("k/2").orElseThrow().modified()).isGreaterThan(before);

        byte[] damaged = Files.readAllBytes(Path.of(file));
        damaged[damaged.length - 1] ^= 1;
        Files.write(Path.of(file), damaged);
        assertThat(run("spore", "restore", file).err()).contains("is damaged");
        Files.writeString(Path.of(file), "something else");
        assertThat(run("spore", "restore", file).err()).contains("is not a backup");
    }

    @Test
    void a_history_has_a_line_for_each_call_and_each_answer() throws Exception {
        Path file = folder.resolve("history");
        for (String option : List.of("--clients", "--keys")) {
            assertThat(run("spore", "history", file.toString(), option, "101").err())
                    .contains(option, "100");
        }
        assertThat(run("spore", "history", file.toString(), "--seconds", "1").out())
                .contains("5 clients");
        List<String> lines = Files.readAllLines(file);
        assertThat(lines)
                .hasSizeGreaterThan(10)
                .allSatisfy(line -> assertThat(line)
                        .matches("\\{\"process\":\\d+,\"type\":\"(invoke|ok|fail|info)\",\"f\":\"(read|write|cas)\","
                                + "\"key\":\"history/\\d\",\"value\":(\\d+|null),\"old\":(\\d+|null),\"time\":\\d+}"));
        assertThat(lines.stream().filter(line -> line.contains("invoke")).count())
                .isEqualTo(lines.size() / 2);
    }

    @Test
    void health_warns_before_there_is_no_room() throws Exception {
        assertThat(new QuotaCheck(group.seenBy(1)).look().problems()).isEmpty();
        assertThat(new QuotaCheck(group.seenBy(9)).look().detail()).isEqualTo("kept by other nodes");
        var small = new Store(new Store.Limits(10_000, 10_000, 10, 10));
        small.apply(new Open(1_000));
        small.apply(new Commit(1, 1, 1, Transaction.of(new Put("a", new byte[7_000], false))));
        assertThat(QuotaCheck.finding(small).problems()).isEmpty();
        small.apply(new Commit(1, 2, 2, Transaction.of(new Put("b", new byte[1_000], false))));
        assertThat(QuotaCheck.finding(small).problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.problem()).contains("7 of 9 KiB"));
    }

    @Test
    void metrics_are_those_of_this_node() throws Exception {
        coordination.put("a", new byte[10]);
        assertThat(new PrimaryMetrics(group.seenBy(1)).read())
                .extracting(metric ->
                        metric.name() + " " + metric.samples().getFirst().value())
                .contains("mycelium_spores_leader 1.0", "mycelium_spores_revision 1.0");
        assertThat(new PrimaryMetrics(group.seenBy(9)).read()).isEmpty();
    }

    @Test
    void without_a_network_commands_say_what_to_do() {
        assertThat(new TestCommands(new KeyCommands(IDENTITY))
                        .run("spore", "get", "a")
                        .err())
                .contains("network join");
    }

    private void fill(String prefix, int count, int bytes) throws Exception {
        List<Operation> batch = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            batch.add(new Put(prefix + "%05d".formatted(i), "x".repeat(bytes).getBytes(UTF_8), false));
            if (batch.size() == Transaction.MAX_PARTS || bytes > 1_000 || i == count - 1) {
                coordination.commit(new Transaction(List.of(), batch, List.of()));
                batch.clear();
            }
        }
    }

    private List<?> rows(String... words) {
        return (List<?>) JsonText.parse(spore(words));
    }

    @Test
    void a_cut_list_says_so_and_can_be_paged() throws Exception {
        fill("k/", 10_200, 1);
        assertThat(spore("spore", "get", "k/", "--prefix")).contains("More keys follow. Add --after 'k/00999'");
        assertThat(spore("spore", "get", "k/", "--prefix", "--limit", "1", "--json"))
                .contains("\"more\":true");
        assertThat(spore("spore", "get", "k/", "--prefix", "--after", "k/10197", "--limit", "2"))
                .contains("k/10198", "k/10199")
                .doesNotContain("k/10197", "More");
        assertThat(rows("spore", "get", "k/", "--prefix", "--limit", "100000", "--json"))
                .hasSize(10_200);
        assertThat(spore("spore", "delete", "k/", "--prefix")).isEqualTo("deleted  10200\n");

        fill("large/", 7, 1_000_000);
        assertThat(rows("spore", "get", "large/", "--prefix", "--json")).hasSize(7);
    }

    @Test
    void a_watch_prints_no_more_changes_than_its_count() throws Exception {
        fill("k/", 100, 1);
        assertThat(spore("spore", "watch", "k/", "--prefix", "--after", "0", "--count", "2"))
                .hasLineCount(2);
    }

    @Test
    void a_value_comes_from_one_source_and_goes_out_bare() throws Exception {
        String file = Files.writeString(folder.resolve("value"), "two\nlines").toString();
        spore("spore", "put", "a", "--file", file);
        assertThat(spore("spore", "get", "a", "--raw")).isEqualTo("two\nlines");
        spore("spore", "put", "b", "AP8=", "--base64");
        assertThat(coordination.get("b").orElseThrow().value()).containsExactly(0, 255);
        assertThat(spore("spore", "get", "b", "--base64")).contains("AP8=");

        assertThat(run("spore", "put", "a").exit()).isEqualTo(64);
        assertThat(run("spore", "put", "a", "1", "--file", file).exit()).isEqualTo(64);
        assertThat(run("spore", "put", "a", "?", "--base64").exit()).isEqualTo(64);
        assertThat(run("spore", "get", "a", "--raw", "--prefix").exit()).isEqualTo(64);
        assertThat(run("spore", "lock", "a", "--", "true").err()).contains("does not run programs");
    }

    @Test
    void a_time_to_live_survives_a_backup_and_ends_the_key() throws Exception {
        spore("spore", "put", "a", "1", "--ttl", "2h");
        spore("spore", "put", "b", "1", "--ttl", "2h");
        spore("spore", "put", "b", "2");
        assertThat(spore("spore", "get", "a", "--json")).containsPattern("\"expires\":\"\\d{4}-");
        assertThat(spore("spore", "get", "b", "--json")).contains("\"expires\":null");
        assertThat(run("spore", "put", "a", "1", "--ttl", "soon").exit()).isEqualTo(64);
        String file = folder.resolve("backup").toString();
        spore("spore", "backup", file);
        spore("spore", "put", "a", "other");
        spore("spore", "put", "c", "3");
        spore("spore", "restore", file, "--merge", "--yes");

        Group leader = group.group(1).orElseThrow();
        KeyReaper.run(leader, Instant.now());
        assertThat(coordination.get("a").orElseThrow().text()).isEqualTo("1");
        KeyReaper.run(leader, Instant.now().plus(Duration.ofHours(3)));
        assertThat(Backup.take(coordination).keys()).extracting(KeyValue::key).containsExactly("b", "c");
    }

    @Test
    void a_transaction_runs_one_of_its_branches() throws Exception {
        spore("spore", "put", "a", "1");
        String move = """
                {"if": [{"key": "a", "value": "1"}, {"key": "b", "modified": 0}],
                 "then": [{"put": "b", "value": "1", "ttl": "1h"}, {"delete": "a"}]%s}""";
        assertThat(spore("spore", "txn", move.formatted(""))).isEqualTo("succeeded  true\nrevision   2\n");
        assertThat(coordination.get("a")).isEmpty();
        assertThat(run("spore", "txn", move.formatted("")).err()).contains("A condition does not hold");
        assertThat(spore("spore", "txn", move.formatted(", \"else\": [{\"get\": \"b\"}]"), "--json"))
                .startsWith("{\"succeeded\":false,\"revision\":2,\"keys\":[{\"key\":\"b\",\"value\":\"1\"");
        for (String wrong : List.of(
                "{",
                "[]",
                "{\"when\":[]}",
                "{\"if\":[{\"key\":\"a\"}]}",
                "{\"then\":[{\"delete\":\"a\",\"prefix\":true}]}")) {
            assertThat(run("spore", "txn", wrong).exit()).as(wrong).isEqualTo(64);
        }
    }

    @Test
    void a_caller_has_its_own_rights_and_not_those_of_the_node() {
        spore("spore", "put", "db/password", "hunter2");
        spore("spore", "restrict", "db/", "--read", "standard", "--write", "full");
        assertThat(spore("spore", "access")).containsPattern("db/ +standard +full");

        assertThat(as(Access.READ_ONLY, "spore", "get", "", "--prefix").err()).contains("requires standard access");
        assertThat(as(Access.READ_ONLY, "spore", "watch", "db/password").err()).contains("requires standard access");
        assertThat(as(Access.READ_ONLY, "spore", "why", "db/password").out()).doesNotContain("hunter2");
        assertThat(as(Access.STANDARD, "spore", "get", "db/password").out()).contains("hunter2");
        assertThat(as(Access.STANDARD, "spore", "put", "db/password", "x").err())
                .contains("requires full access");
        assertThat(as(Access.STANDARD, "spore", "lock", "db/a").err()).contains("requires full access");
        assertThat(as(Access.STANDARD, "spore", "delete", "managers/", "--prefix")
                        .err())
                .contains("requires full");
        assertThat(as(Access.STANDARD, "spore", "delete", "containers/jobs/a").err())
                .contains("records of workloads");
        spore("spore", "put", "containers/jobs/a", "1");
        assertThat(as(Access.STANDARD, "spore", "put", "app/a", "1").exit()).isZero();
        assertThat(run("spore", "restrict", "a", "--write", "read-only").exit()).isEqualTo(64);

        spore("spore", "unrestrict", "db/");
        assertThat(as(Access.READ_ONLY, "spore", "get", "db/password").out()).contains("hunter2");
    }
}
