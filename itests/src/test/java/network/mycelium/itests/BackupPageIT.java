package network.mycelium.itests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Host;
import network.mycelium.testkit.hosts.Http;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs docs/backup.md: three hosts back up to SeaweedFS's S3 and are destroyed, and three new ones take their place.
@Timeout(value = 2400, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("recovery")
class BackupPageIT {
    private static final String PAGE = "docs/backup.md";
    private static final Duration LONGEST = Duration.ofMinutes(5);

    /// `/cgi-bin/add` commits a row and prints its number. `/cgi-bin/count` prints how many rows there are up to one.
    private static final String WEB = """
            mkdir -p /tmp/web/cgi-bin; cd /tmp/web/cgi-bin
            page() { printf '#!/bin/sh\\necho; /usr/lib/postgresql/15/bin/psql -h db -U postgres -qAtc "%s"\\n' "$2" >$1; }
            page create 'create table if not exists entries (n serial); select 0'
            page add 'insert into entries default values returning n'
            page count 'select count(*) from entries where n <= $QUERY_STRING'
            chmod +x *; exec busybox httpd -f -p 8080 -h /tmp/web""";

    @TempDir
    Path temp;

    private final PageReader reader = new PageReader();

    @Test
    void a_destroyed_network_comes_back_from_s3_with_every_row_of_the_last_backup() throws Exception {
        HostShell.assumePrograms();
        String weed = weed();
        // A first backup uploads everything.
        reader.slowly();
        try (var network = new ContainerNetwork(temp, 3)) {
            Host storage = network.laboratory.add();
            startS3(storage, weed);
            List<ConsoleBlock> blocks = blocks(storage);
            NodeProcess founder = network.nodes.getFirst();
            var old = new HostShell(network.host(0), founder.home, temp);
            InetSocketAddress web = deploy(network);
            add(old, web, 10);

            follow(blocks.get(0), old);
            int committed = add(old, web, 10);
            Instant after = Instant.now();
            await().atMost(LONGEST)
                    .pollInterval(Duration.ofSeconds(5))
                    .untilAsserted(() -> assertThat(rows(founder, "backup", "list"))
                            .filteredOn(run -> run.getString("state").equals("complete")
                                    && Instant.parse(run.getString("time")).isAfter(after))
                            .extracting(run -> run.getString("node"))
                            .contains("founder", "node1", "node2"));
            follow(blocks.get(1), old);
            for (int i = 0; i < 3; i++) {
                network.cutPower(i);
            }

            Map<String, HostShell> fresh = new HashMap<>();
            for (String name : List.of("founder", "elm", "fir")) {
                fresh.put(name, new HostShell(network.laboratory.add(), temp.resolve("new-" + name), temp));
            }
            for (ConsoleBlock block : blocks.subList(2, blocks.size())) {
                follow(block, fresh.get(block.machine()));
            }
            HostShell restored = fresh.get("founder");
            await().atMost(LONGEST)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() ->
                            assertThat(get(restored, web, "count?" + committed)).isEqualTo("20"));
            assertThat(add(restored, web, 1)).isGreaterThan(committed);
            await().atMost(LONGEST)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(restored.send("volume", "list", "db"))
                            .containsPattern("elm +(in-sync|current)")
                            .containsPattern("fir +(in-sync|current)"));
            restored.awaitAnswer("elm", "backup", "list");
        }
    }

    private static String weed() throws Exception {
        Process install = new ProcessBuilder(
                        ForeignPeers.checkout()
                                .resolve("scripts/kubernetes-programs")
                                .toString(),
                        "weed")
                .redirectError(Redirect.INHERIT)
                .start();
        String program = new String(install.getInputStream().readAllBytes(), UTF_8).strip();
        assumeTrue(install.waitFor() == 0, "SeaweedFS is missing; scripts/test-needs --kubernetes installs it");
        return program;
    }

    /// The laboratory ends it.
    private void startS3(Host host, String weed) throws IOException {
        Files.writeString(temp.resolve("passphrase.txt"), "a long way to the cellar\n");
        Files.writeString(temp.resolve("s3.env"), "AWS_ACCESS_KEY_ID=backup\nAWS_SECRET_ACCESS_KEY=a-long-secret\n");
        Path users = Files.writeString(temp.resolve("s3.json"), """
                {"identities": [{"name": "backup", "actions": ["Admin", "Read", "Write", "List"],
                  "credentials": [{"accessKey": "backup", "secretKey": "a-long-secret"}]}]}""");
        Path data = Files.createDirectory(temp.resolve("s3"));
        List<String> command = new ArrayList<>(host.prefix());
        command.addAll(List.of(
                weed,
                "-logdir=" + data,
                "server",
                "-dir=" + data,
                "-ip=" + host.address(),
                "-s3",
                "-s3.config=" + users));
        command.addAll(List.of("-master.volumeSizeLimitMB=256", "-volume.max=100", "-master.telemetry=false"));
        command.addAll(List.of("-filer.localSocket=" + data + "/f.sock", "-s3.localSocket=" + data + "/s.sock"));
        new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("s3.log").toFile())
                .start();
    }

    /// The commands as they stand, but with the test's target and a backup every minute.
    private static List<ConsoleBlock> blocks(Host storage) throws IOException {
        await().atMost(LONGEST)
                .ignoreExceptions()
                .until(() -> storage.call(() -> {
                    new Socket(storage.address(), 8333).close();
                    return true;
                }));
        String page = Files.readString(ForeignPeers.checkout().resolve(PAGE))
                .replace("https://s3.example.org", "http://%s:8333".formatted(storage.address()))
                .replace("every 1h", "every 1m");
        return ConsoleBlock.of(PAGE, page.lines().toList()).stream()
                .filter(ConsoleBlock::isRun)
                .toList();
    }

    private static InetSocketAddress deploy(ContainerNetwork network) throws Exception {
        network.push("postgres");
        TestNetwork.direct(network.nodes.getFirst(), "spores");
        network.awaitVoters(3);
        network.deploy("db", "--image", "postgres", "--volume", "data:/data:replicated,size=1G", "--wait", "300");
        InetSocketAddress web = network.deploy(
                "web",
                "--image",
                "postgres",
                "--port",
                "8080",
                "--wait",
                "300",
                "--command",
                "sh",
                "--command",
                "-c",
                "--command",
                WEB);
        await().atMost(LONGEST)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> network.ask(0, web, "/cgi-bin/create").equals("0"));
        return web;
    }

    private static String get(HostShell from, InetSocketAddress web, String page) throws IOException {
        return from.host()
                .call(() -> Http.get(web, "/cgi-bin/" + page, LONGEST))
                .strip();
    }

    /// @return the number of the last row
    private static int add(HostShell from, InetSocketAddress web, int rows) throws IOException {
        int last = 0;
        for (int i = 0; i < rows; i++) {
            last = Integer.parseInt(get(from, web, "add"));
        }
        return last;
    }

    private void follow(ConsoleBlock block, HostShell shell) throws Exception {
        assertThat(reader.follow(block, shell)).isEmpty();
    }
}
