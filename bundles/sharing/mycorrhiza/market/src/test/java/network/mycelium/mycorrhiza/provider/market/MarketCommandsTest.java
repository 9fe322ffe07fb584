package network.mycelium.mycorrhiza.provider.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Grant;
import network.mycelium.mycorrhiza.market.GrantExecutor;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.market.ResourceRequest;
import network.mycelium.mycorrhiza.provider.market.host.AmountTexts;
import network.mycelium.node.Fakes;
import network.mycelium.node.resources.Resource;
import network.mycelium.schemas.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarketCommandsTest {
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

    @Test
    void bad_input_is_refused_with_its_cause_and_changes_nothing() {
        String cases = """
                share                                  | Name an amount
                share --cpus 0                         | --cpus
                share --cpus NaN                       | --cpus
                share --cpus 1e30                      | --cpus
                share --memory -5                      | -5
                share --memory 99999999999T            | --memory
                share --cpus 5                         | can share only 4 CPUs
                share --memory 9G                      | can share only 8 GiB
                share --gpus 2                         | can share only 1 GPU
                share --slots 1000                     | can share only 256 slots
                share --cpus 1 --price NaN             | --price
                share --cpus 1 --hours 25:00-07:00     | 19:00-07:00
                share --cpus 1 --zone Mars/Base        | Europe/Oslo
                share --cpus 1 --prefer nobody         | no member nobody
                request --cpus 1 --for 0               | --for
                request --cpus 1 --for 2y              | --for
                request --cpus 1 --max-price Infinity  | --max-price
                request --cpus 1 --urgency now         | critical
                request --cpus 1 --deadline tomorrow   | a delay such as 30m
                request --cpus 1 --count 0             | --count
                request --cpus 1 --input text          | requires --job
                request --cpus 1 --job Big_Job         | Invalid job kind
                request --cpus 1 --deadline 2001-01-01T00:00:00Z | has passed
                request --cpus 1 --data-size 1G        | require each other
                request --type memory_capasity         | Did you mean memory_capacity?
                request --type gold                    | knowledge_base
                request --type learned_patterns        | info fetch ID
                share --type threat-intelligence       | info share FILE --type threat_intelligence
                share --type memory_capacity --cpus 1  | add --memory or --disk
                why r-0                                | no request r-0
                cancel                                 | --all
                cancel r-0                             | no request r-0
                pause                                  | shares nothing
                unshare                                | shares nothing
                predict --horizon 0                    | --horizon
                flows --window 0                       | --window
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" *\\| ", 2);
            assertThat(oak.run(parts[0]).err()).as(parts[0]).contains(parts[1]);
        }
        assertThat(oak.ok("status --json")).contains("\"active_requests\":0", "\"active_offers\":0");
    }

    @Test
    void a_bare_memory_number_is_in_mebibytes() {
        assertThat(oak.ok("share --cpus 4 --memory 8192 --hours 19:00-07:00"))
                .isEqualTo("Shared from 19:00: 4 CPUs, 8 GiB. `market pause` takes them back at once.\n");
    }

    @Test
    void each_resource_is_reserved_in_the_inventory_until_the_request_is_cancelled() {
        oak.ok("share --cpus 2 --memory 1G --disk 2G --gpus 1 --slots 1");
        String id = oak.request("--cpus 0.5 --memory 512 --disk 1G --gpus 1 --slots 1 --wait");
        assertThat(oak.reserved)
                .containsExactly(Map.of(
                        Resource.PROCESSORS,
                        500L,
                        Resource.MEMORY,
                        512L << 20,
                        Resource.DISK,
                        1L << 30,
                        Resource.GPUS,
                        1L));
        String second = oak.request("--slots 1");
        await().untilAsserted(() -> assertThat(oak.ok("requests --queue")).contains(second));
        oak.ok("cancel " + id);
        await().untilAsserted(() -> assertThat(oak.ok("why " + second)).contains("is granted: 1 slot on oak"));
        assertThat(oak.reserved).isEmpty();
    }

    @Test
    @Tag("slow")
    void a_request_that_no_member_could_serve_fails() {
        oak.ok("share --cpus 2");
        assertThat(oak.run("request --cpus 64 --wait").err()).contains("No member could ever serve it");
    }

    @Test
    void a_job_of_a_kind_that_no_offer_runs_fails_as_a_command_and_waits_in_the_api() throws Exception {
        oak.ok("share --slots 1");
        await().untilAsserted(() -> assertThat(oak.ok("offers")).contains("oak"));
        assertThat(oak.run("request --slots 1 --job nope --wait").err()).contains("kind nope", "none has one");
        oak.market.addExecutor(Fakes.of(GrantExecutor.class, Map.of("kind", _ -> "note")));
        await().untilAsserted(() -> assertThat(oak.ok("offers")).contains("note"));
        assertThat(oak.run("request --slots 1 --job nope --count 3").err()).contains("Did you mean note?");
        assertThat(oak.market.status().activeRequests()).isZero();

        var slot = ResourceRequest.of(Amounts.NONE.withSlots(1), Duration.ofHours(1));
        String id = oak.market.request(slot, new Job("nope", "")).id();
        await().until(() -> oak.market.find(id).orElseThrow().place() == 1);
    }

    @Test
    void a_request_says_at_once_that_nobody_shares() {
        assertThat(oak.ok("request --gpus 1")).endsWith("waits, 1st in line. No member shares capacity.\n");
        assertThat(oak.ok("request --gpus 1 --count 2")).endsWith("waiting. No member shares capacity.\n");
        assertThat(oak.run("request --gpus 1 --wait --deadline 2s").out()).contains("No member shares capacity.");
    }

    @Test
    void a_request_of_another_member_names_that_member() {
        TestMarkets.Node elm = markets.add("elm");
        oak.ok("share --cpus 1");
        await().untilAsserted(() -> assertThat(elm.ok("offers")).contains("oak"));
        String granted = elm.request("--cpus 1 --wait");
        String queued = elm.request("--cpus 1");
        for (String id : List.of(granted, queued)) {
            for (String command : List.of("why", "cancel")) {
                assertThat(oak.run(command + " " + id.substring(0, 8)).err())
                        .isEqualTo("Request %s belongs to elm. Run `market %s %s` on elm.", id, command, id);
            }
        }
        assertThat(oak.run("why r-unknown").err()).contains("no request r-unknown");
    }

    @Test
    void an_offer_shows_an_exhausted_resource() {
        oak.ok("share --cpus 2 --memory 1G --slots 1");
        oak.request("--cpus 2 --memory 512 --wait");
        String free = "0 of 2 CPUs, 512 MiB of 1 GiB, 1 of 1 slot";
        await().untilAsserted(() -> assertThat(oak.ok("offers")).contains(free));
        assertThat(oak.ok("offers --json")).contains("\"freeText\":\"" + free, "\"free\":{\"cpus\":0");
    }

    @Test
    void a_lack_names_only_the_resources_that_are_too_small() {
        Amounts host = Amounts.of(4, 8192);
        assertThat(AmountTexts.lack(Amounts.of(1, 0).withGpus(1), host)).isEqualTo("has no GPUs");
        assertThat(AmountTexts.lack(Amounts.of(5, 1).withDiskBytes(1), host))
                .isEqualTo("can share only 4 CPUs and has no disk space");
        assertThat(oak.run("share --cpus 1 --gpus 2").err())
                .isEqualTo("Cannot share 1 CPU, 2 GPUs: this node can share only 1 GPU."
                        + " `node resources` shows its capacity.");
    }

    @Test
    void the_first_characters_of_an_id_name_a_request() {
        String id = oak.request("--type computational_power --cpus 1");
        assertThat(oak.run("cancel r-").err()).contains("no request r-");
        assertThat(oak.ok("cancel " + id.substring(0, 6))).contains(id + " is cancelled");
    }

    @Test
    void a_request_goes_to_the_member_that_stores_its_data() {
        TestMarkets.Node elm = markets.add("elm");
        oak.ok("share --cpus 4");
        elm.ok("share --cpus 4");
        await().untilAsserted(() -> assertThat(oak.ok("offers")).contains("oak", "elm"));
        for (String member : List.of("elm", "elm", "oak", "oak")) {
            assertThat(oak.ok("request --cpus 1 --data-size 50G --wait --data-on " + member))
                    .contains("on " + member);
        }
    }

    @Test
    void too_many_requests_are_refused_before_any_is_submitted() {
        oak.request("--cpus 1");
        assertThat(oak.run("request --cpus 1 --count 1000").err()).contains("the limit is 1000");
        assertThat(oak.market.requests()).hasSize(1);
    }

    @Test
    void an_offer_shows_what_a_request_can_select() {
        oak.ok("share --cpus 1 --label os=linux --region north --hours 19:00-07:00 --zone Europe/Oslo");
        await().untilAsserted(() -> assertThat(oak.ok("offers")).contains("os=linux", "19:00-07:00 Europe/Oslo"));
        assertThat(oak.ok("offers --json")).contains("\"labels\":{\"os\":\"linux\"}", "\"region\":\"north\"");
    }

    @Test
    void a_request_expires_at_its_deadline() {
        assertThat(oak.run("request --cpus 1 --deadline 300ms --wait").err()).containsAnyOf("expired", "has passed");
    }

    @Test
    void the_reports_show_the_grants_of_all_members() {
        TestMarkets.Node elm = markets.add("elm");
        oak.ok("share --cpus 2");
        assertThat(elm.ok("request --cpus 1 --for 100ms --count 3 --wait")).startsWith("Requests: ");
        await().untilAsserted(() -> assertThat(elm.ok("status --json")).contains("\"active_requests\":0"));
        assertThat(oak.ok("flows --json"))
                .contains("\"total_transfers\":3", "\"provider\":\"oak\",\"requester\":\"elm\"", "\"missing_logs\":[]");
        assertThat(oak.ok("grants --all --limit 2")).contains("completed", "raise --limit");
        await().untilAsserted(() -> assertThat(elm.ok("usage")).contains("oak", "elm"));
        assertThat(elm.ok("usage")).containsPattern("\\d s +\\d").contains("durations of grants", "from 0 to 1");
        assertThat(elm.ok("check-round")).contains("gives the same result");
        assertThat(oak.ok("check-round")).contains("gives the same result");
        assertThat(elm.run("check-round 99999").err()).contains("stores only the rounds");
        assertThat(elm.ok("predict")).contains("hours of history");
    }

    @Test
    void a_forecast_reads_the_log_and_old_grants_are_dropped() {
        Instant now = Instant.now();
        for (int days : List.of(100, 5)) {
            var grant = new Grant(
                    "g-" + days,
                    "r-1",
                    oak.id,
                    oak.id,
                    Amounts.of(3, 0),
                    Price.DEFAULT,
                    Grant.State.COMPLETED,
                    now.minus(Duration.ofDays(days)),
                    now.minus(Duration.ofDays(days - 5)),
                    "");
            oak.market.driver.history.add(new GrantEvent(grant, GrantEvent.Side.REQUESTER, Optional.empty(), true));
        }
        assertThat(oak.ok("grants --all")).contains("g-5").doesNotContain("g-100");
        assertThat(oak.ok("predict")).containsPattern("computational_power +CPUs +formula +(3\\.0|2\\.99)");
    }

    @Test
    void the_schema_of_the_queries_follows_the_conventions() {
        assertThat(Schema.of("mycelium/mycorrhiza/v1/market_query.proto").objections())
                .isEmpty();
    }

    @Test
    void places_are_ordinal_numbers() {
        assertThat(IntStream.of(1, 2, 3, 4, 11, 12, 21, 113).mapToObj(RequestCommands::ordinal))
                .containsExactly("1st", "2nd", "3rd", "4th", "11th", "12th", "21st", "113th");
    }
}
