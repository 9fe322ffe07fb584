package network.mycelium.mycorrhiza.provider.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import network.mycelium.libp2p.Host;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.GrantExecutor;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.node.Fakes;
import network.mycelium.node.command.Access;
import network.mycelium.trust.Standing;
import network.mycelium.trust.Trust;
import network.mycelium.wire.MessageCodec;
import network.mycelium.wire.RequestResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMarketTest {
    private static final ResourceRequest ONE_CPU = ResourceRequest.of(Amounts.of(1, 0), Duration.ofHours(1));

    @TempDir
    Path temp;

    private TestMarkets markets;
    private TestMarkets.Node oak;

    @BeforeEach
    void start() {
        markets = new TestMarkets(temp);
        oak = markets.add("oak");
    }

    @AfterEach
    void stop() throws Exception {
        markets.close();
    }

    private interface Work {
        String run(String input, List<String> gpus) throws Exception;
    }

    private static GrantExecutor executor(String kind, Work work) {
        return new GrantExecutor() {
            @Override
            public String kind() {
                return kind;
            }

            @Override
            public String run(Grant grant, Job job, List<String> gpus) throws Exception {
                return work.run(job.input(), gpus);
            }
        };
    }

    @Test
    void an_executor_returns_a_result_or_fails_the_request() {
        TestMarkets.Node elm = markets.add("elm");
        oak.market.addExecutor(executor("Not a kind", (_, _) -> ""));
        oak.market.addExecutor(executor("repeat", (input, gpus) -> gpus + "x".repeat(Integer.parseInt(input))));
        assertThat(oak.ok("share --gpus 1 --json")).contains("\"jobKinds\":[\"repeat\"]");
        assertThat(elm.ok("request --gpus 1 --job repeat --input 3 --wait")).endsWith("[/dev/nvidia0]xxx\n");
        assertThat(elm.run("request --gpus 1 --job repeat --input many --wait").err())
                .contains("failed", "many");
        assertThat(elm.run("request --gpus 1 --job repeat --input 5000 --wait").err())
                .contains("exceeds 4096 bytes");
        await().until(oak.reserved::isEmpty);
    }

    @Test
    void a_job_keeps_its_reservation_until_it_has_stopped() throws Exception {
        var exit = new Semaphore(0);
        oak.market.addExecutor(executor("stubborn", (_, _) -> {
            exit.acquireUninterruptibly();
            return "late";
        }));
        oak.ok("share --cpus 1");
        String id = oak.market.request(ONE_CPU, new Job("stubborn", "")).id();
        oak.market.awaitGrant(id, TestMarkets.SOON);
        oak.market.pause();
        assertThat(new MarketHealth(oak.market).look().detail()).contains("outlast their grants: 1");
        assertThat(oak.reserved).hasSize(1);
        exit.release();
        await().until(oak.reserved::isEmpty);
        assertThat(oak.market.find(id).orElseThrow().state()).isEqualTo(RequestStatus.State.WAITING);
    }

    @Test
    void a_job_moves_when_its_executor_is_unregistered() throws Exception {
        TestMarkets.Node elm = markets.add("elm");
        GrantExecutor endless = executor("work", (_, _) -> new LinkedBlockingQueue<String>().take());
        oak.market.addExecutor(endless);
        oak.ok("share --cpus 1");
        String id = elm.market.request(ONE_CPU, new Job("work", "")).id();
        assertThat(elm.market.awaitGrant(id, TestMarkets.SOON).provider()).isEqualTo(oak.id);
        elm.market.addExecutor(executor("work", (_, _) -> "by elm"));
        elm.ok("share --cpus 1");
        oak.market.removeExecutor(endless);
        assertThat(elm.market.awaitEnd(id, TestMarkets.SOON).result()).contains("by elm");
        await().until(oak.reserved::isEmpty);
    }

    @Test
    void the_offer_the_pause_and_open_requests_survive_a_restart() throws Exception {
        oak.ok("share --cpus 2 --price 2.5");
        oak.ok("pause");
        String id = oak.market.request(ONE_CPU).id();
        oak.stop();
        oak.start();
        await().untilAsserted(() -> assertThat(oak.ok("offers")).contains("2 CPUs", "2.5", "paused"));
        oak.ok("resume");
        assertThat(oak.market.awaitGrant(id, TestMarkets.SOON).amounts()).isEqualTo(ONE_CPU.amounts());
    }

    @Test
    void a_node_that_joins_another_network_shares_and_requests_nothing() throws Exception {
        oak.ok("share --cpus 2");
        oak.request("--cpus 1 --wait");
        oak.stop();
        oak.networkId = "b".repeat(64);
        oak.start();
        assertThat(oak.ok("status --json")).contains("\"active_requests\":0", "\"active_offers\":0");
        assertThat(oak.ok("grants --all")).contains("(none)");
    }

    @Test
    void settings_define_an_offer_and_cannot_end_the_owners_pause() {
        oak.set(Map.of("share_cpus", 2.0, "share_memory", "1G"));
        assertThat(oak.ok("status")).contains("2 CPUs, 1 GiB: available");
        assertThat(oak.run("unshare").err()).contains("The settings define");
        oak.ok("pause");
        oak.set(Map.of());
        assertThat(oak.market.status().activeOffers()).isZero();
        oak.set(Map.of("share_cpus", 3.0));
        assertThat(oak.ok("status")).contains("3 CPUs: paused");
    }

    @Test
    void unusable_settings_are_reported_and_share_nothing() {
        for (var values : List.<Map<String, Object>>of(
                Map.of("share_cpus", 64.0), Map.of("share_cpus", 1.0, "share_hours", "nights"))) {
            oak.set(Map.of("share_cpus", 1.0));
            oak.set(values);
            assertThat(oak.market.status().activeOffers()).isZero();
            assertThat(new MarketHealth(oak.market).look().problems()).hasSize(1);
            assertThat(new MarketHealth(oak.market).unusable()).containsKey("network.mycelium.market/share.cpus");
        }
    }

    @Test
    void maintenance_and_the_battery_end_grants() throws Exception {
        oak.ok("share --cpus 1 --not-on-battery");
        String id = oak.request("--cpus 1 --wait");
        oak.maintenance = Optional.of(Instant.now().plusSeconds(3600));
        markets.refresh();
        assertThat(oak.reserved).isEmpty();
        oak.maintenance = Optional.empty();
        markets.refresh();
        await().until(() -> !oak.reserved.isEmpty());
        Path battery = Files.createDirectories(temp.resolve("oak/sys/class/power_supply/BAT0"));
        Files.writeString(battery.resolve("type"), "Battery\n");
        Files.writeString(battery.resolve("status"), "Discharging\n");
        markets.refresh();
        assertThat(oak.reserved).isEmpty();
        await().untilAsserted(() -> assertThat(oak.ok("why " + id)).contains("battery"));
    }

    @Test
    void a_preferred_broker_comes_first_and_an_inviter_forms_a_group() {
        TestMarkets.Node elm = markets.add("elm");
        for (TestMarkets.Node preferred : List.of(oak, elm)) {
            preferred.set(Map.of("broker", true, "group_by_inviter", true));
            assertThat(List.of(oak, elm))
                    .allMatch(
                            node -> node.market.status().broker().orElseThrow().equals(preferred.id));
            assertThat(preferred.market.members().order())
                    .extracting(MarketMember::group)
                    .containsOnly(oak.id);
            preferred.set(Map.of());
        }
        assertThat(oak.market.members().order()).extracting(MarketMember::group).containsOnly(oak.id, elm.id);
    }

    @Test
    void the_protocols_require_the_same_access_as_the_commands() throws Exception {
        oak.ok("share --cpus 1");
        TestMarkets.Node reader = markets.add("reader", Access.READ_ONLY);
        await().untilAsserted(() -> assertThat(reader.ok("offers")).contains("oak"));
        assertThat(reader.run("request --cpus 1").err()).contains("standard access");
        assertThat(reader.run("share --cpus 1").err()).contains("standard access");
        assertThat(markets.add("guest", Access.RESTRICTED).run("offers").err()).contains("Cannot read the market");
        var codec = new MessageCodec<byte[]>(100, bytes -> bytes, bytes -> bytes);
        var rpc = new RequestResponse<>(MarketTransport.PROTOCOL, TestMarkets.SOON, codec, codec);
        Host member = markets.add("elm").host;
        assertThat(rpc.call(member, oak.id, new byte[0])).isEmpty();
        assertThatThrownBy(() -> rpc.call(reader.host, oak.id, new byte[0])).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> rpc.call(member, oak.id, new byte[] {9, 1})).isInstanceOf(IOException.class);
    }

    @Test
    void requests_avoid_distrusted_providers_unless_they_name_them() throws Exception {
        TestMarkets.Node elm = markets.add("elm");
        oak.market.trust = Fakes.of(Trust.class, Map.of("of", _ -> new Standing(0.1, Map.of(), 0.1, 9)));
        assertThat(oak.market.request(ONE_CPU).request().distrusted()).containsExactly(elm.id);
        assertThat(oak.market
                        .request(ONE_CPU.withAccepted(Set.of(elm.id)))
                        .request()
                        .distrusted())
                .isEmpty();
    }

    @Test
    void a_listener_that_throws_stops_no_other() throws Exception {
        List<RequestStatus.State> seen = new CopyOnWriteArrayList<>();
        try (var _ = oak.market.listen(_ -> {
                    throw new IllegalStateException("a faulty listener");
                });
                var _ = oak.market.listen(status -> seen.add(status.state()))) {
            oak.market.cancel(oak.market.request(ONE_CPU).id());
            await().untilAsserted(() ->
                    assertThat(seen).containsExactly(RequestStatus.State.WAITING, RequestStatus.State.CANCELLED));
        }
    }
}
