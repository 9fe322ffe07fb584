package network.mycelium.mycorrhiza.provider.mesh.info;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.core.knowledge.ThreatAlert;
import network.mycelium.mycorrhiza.core.packet.PacketCodec;
import network.mycelium.mycorrhiza.core.packet.SignedPacket;
import network.mycelium.mycorrhiza.core.poll.Poll;
import network.mycelium.mycorrhiza.core.poll.Vote;
import network.mycelium.mycorrhiza.core.poll.VoterRole;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.OfferTerms;
import network.mycelium.mycorrhiza.market.ResourceType;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.KnowledgeRecord;
import network.mycelium.mycorrhiza.mesh.PacketPriority;
import network.mycelium.node.Fakes;
import network.mycelium.simulation.host.MemoryNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PacketServiceTest {
    private static final Cid CID = Cid.parse("bafkqaaa");
    private static final Information TUNING = Information.of(
            Information.CONSCIOUSNESS_SYNC,
            "{\"sync_type\":\"tuning\",\"new_parameters\":{\"integration_threshold\":0.85}}");

    private final MemoryNetwork network = new MemoryNetwork(1, MemoryNetwork.Conditions.LOCAL);
    private final List<TestNode> all = new CopyOnWriteArrayList<>();
    private final TestNode oak = new TestNode(network, all);
    private final TestNode elm = new TestNode(network, all);
    private final TestNode ash = new TestNode(network, all);

    @AfterEach
    void stop() {
        all.forEach(TestNode::close);
        network.close();
    }

    /// Sends to elm, and waits until elm has stored the packet.
    private String send(Information information) throws InterruptedException {
        String id = oak.service.send(
                information.to(new Destination.Members(List.of(elm.id()))).withAcknowledged(true));
        assertThat(oak.service.awaitDelivery(id).complete()).isTrue();
        soon(() -> elm.service.packet(id).isPresent());
        return id;
    }

    private static void soon(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(1)).until(condition);
    }

    private static SignedPacket signed(TestNode by, Information information) {
        return new PacketCodec(by.signer, TestNode.NETWORK).sign(information, System.currentTimeMillis(), 1);
    }

    @Test
    void a_discovery_is_stored_by_the_interested_node_only_and_keeps_unknown_keys() throws Exception {
        elm.service.follow("vision");
        String payload = "{\"pattern_type\": \"edges\", \"confidence\": 0.94, \"implications\": [\"é\"],\"x\":1e999}";
        String id = oak.service.send(Information.of(Information.KNOWLEDGE_DISCOVERY, payload)
                .to(new Destination.Interest("vision"))
                .withAcknowledged(true));
        assertThat(oak.service.awaitDelivery(id).delivered()).containsExactly(elm.id());
        soon(() -> !elm.service.knowledge(9).isEmpty());
        KnowledgeRecord record = elm.service.knowledge(9).getFirst();
        assertThat(record.description()).isEqualTo(payload);
        assertThat(record.type()).isEqualTo(ResourceType.LEARNED_PATTERNS);
        assertThat(ash.service.packets("", 9)).isEmpty();
    }

    @Test
    void each_knowledge_type_is_pinned_and_has_its_lineage() throws Exception {
        List<String> ids = new ArrayList<>();
        for (ResourceType type : ResourceType.values()) {
            if (type.mechanism() == ResourceType.Mechanism.RECORD) {
                List<String> parents = ids.isEmpty() ? List.of() : List.of(ids.getFirst());
                ids.addFirst(send(KnowledgeRecord.announcement(type, "name", CID, parents, Map.of())));
            }
        }
        assertThat(elm.service.lineage(ids.getFirst()))
                .extracting(KnowledgeRecord::id)
                .hasSize(5)
                .isEqualTo(ids);
        assertThatThrownBy(() -> elm.service.fetch(ids.getFirst())).hasMessageContaining("component load ipfs");
        List<Object> pins = new CopyOnWriteArrayList<>();
        elm.content = Optional.of(Fakes.of(ContentStore.class, Map.of("pin", Fakes.doing(pins::addAll))));
        for (String id : ids) {
            assertThat(elm.service.fetch(id).pinned()).isTrue();
        }
        assertThat(pins).hasSize(5).containsOnly(CID);
        elm.autoPin = true;
        String id = send(KnowledgeRecord.announcement(ResourceType.KNOWLEDGE_BASE, "auto", CID, List.of(), Map.of()));
        soon(() -> elm.service.lineage(id).getFirst().pinned());
    }

    @Test
    void a_document_takes_the_newest_value_despite_a_fast_clock() throws Exception {
        send(tuningAhead(Duration.ofHours(1)));
        String newest = send(TUNING);
        assertThat(elm.service.document("tuning").orElseThrow().id()).isEqualTo(newest);
    }

    @Test
    void an_older_version_does_not_replace_a_document() throws Exception {
        String newest = send(TUNING);
        send(TUNING.withRule("version", "5"));
        assertThat(elm.service.document("tuning").orElseThrow().id()).isEqualTo(newest);
        assertThat(elm.service.knowledge(9)).hasSize(1);
    }

    @Test
    void a_value_that_needs_validation_is_held_until_it_is_released() throws Exception {
        String before = send(TUNING);
        String held = send(Information.of(TUNING.type(), Map.of("sync_type", "tuning", "validation_required", true)));
        assertThat(elm.service.document("tuning").orElseThrow().id()).isEqualTo(before);
        elm.service.store.release(elm.service.lineage(held).getFirst());
        assertThat(elm.service.document("tuning").orElseThrow().id()).isEqualTo(held);
        assertThat(elm.service.knowledge(9)).hasSize(1);
    }

    @Test
    void a_version_more_than_four_hours_ahead_is_refused() {
        assertThatThrownBy(() -> send(tuningAhead(Duration.ofHours(5)))).hasMessageContaining("four hours");
    }

    private static Information tuningAhead(Duration skew) {
        return TUNING.withRule("version", Long.toString(System.currentTimeMillis() + skew.toMillis()));
    }

    @Test
    void a_resource_discovery_gets_the_offers_that_match() throws Exception {
        Amounts gpus = Amounts.NONE.withGpus(4);
        elm.offer = Optional.of(new OfferStatus(elm.id(), OfferTerms.of(gpus), gpus, "", 1, Set.of()));
        String query =
                "{\"seeking\":\"gpu_compute\",\"quantity\":%d,\"duration_needed\":\"4h\",\"task_type\":\"train\"}";
        send(Information.of(Information.RESOURCE_DISCOVERY, query.replace("%d", "5")));
        String id = send(Information.of(Information.RESOURCE_DISCOVERY, query.replace("%d", "4")));
        soon(() -> !oak.service.packets(Information.RESOURCE_OFFER, 9).isEmpty());
        assertThat(oak.service.packets(Information.RESOURCE_OFFER, 9))
                .extracting(offer -> offer.information().fields().get("request"))
                .containsExactly(id);
    }

    @Test
    void a_topology_update_refreshes_the_card_of_its_sender() throws Exception {
        send(Information.of(Information.TOPOLOGY_UPDATE, "{}"));
        soon(() -> elm.refreshed.equals(List.of(oak.id())));
    }

    @Test
    void an_alert_changes_trust_only_with_evidence_and_false_evidence_counts_against_its_sender() throws Exception {
        SignedPacket yes = signed(ash, new Vote("ab".repeat(16), 1, "yes").toInformation());
        SignedPacket no = signed(ash, new Vote("ab".repeat(16), 1, "no").toInformation());
        send(Information.of(
                Information.THREAT_ALERT, Map.of("threat_type", "scan", "severity", "high", "mitigation", "block")));
        send(ThreatAlert.ofConflict(yes, no));
        send(ThreatAlert.ofConflict(no, yes));
        send(ThreatAlert.ofConflict(yes, yes));
        soon(() -> elm.events.size() == 4);
        assertThat(elm.events.stream().map(event -> String.valueOf(event.data().get("evidence"))))
                .containsExactly("none", "verified", "verified", "false");
        assertThat(elm.reports).containsExactly(ash.id() + " COMPLIANCE", oak.id() + " ACCURACY");
    }

    @Test
    void a_node_signs_no_conflicting_vote_and_the_author_reports_one() {
        var voters = Map.of(oak.id(), VoterRole.HYPHA, ash.id(), VoterRole.HYPHA);
        var poll = new Poll("Upgrade?", List.of("yes", "no"), 1, Duration.ofHours(1), 50, VoterRole.HYPHA, voters);
        String id = oak.service.send(poll.toInformation());
        ash.service.send(new Vote(id, 1, "yes").toInformation());
        Information other = new Vote(id, 1, "no").toInformation();
        assertThatThrownBy(() -> ash.service.send(other)).hasMessageContaining("later layer");
        ash.service.router.send(other.to(new Destination.Members(List.of(oak.id()))));
        soon(() -> elm.reports.equals(List.of(ash.id() + " COMPLIANCE")));
    }

    @Test
    void an_invalid_payload_is_refused_by_the_sender_and_reaches_no_handler_of_a_receiver() {
        Information bad = Information.of(Information.KNOWLEDGE_DISCOVERY, "{\"confidence\": 7}");
        assertThatThrownBy(() -> oak.service.send(bad)).hasMessageContaining("confidence");
        String id = oak.service.router.send(bad).id();
        soon(() -> elm.service.packet(id).isPresent());
        assertThat(elm.service.store.require(id.substring(0, 8)).problem()).contains("confidence");
        assertThat(elm.service.knowledge(9)).isEmpty();
    }

    @Test
    void handlers_that_throw_or_hang_do_not_affect_another() throws Exception {
        var release = new Semaphore(0);
        List<String> seen = new CopyOnWriteArrayList<>();
        Inbox inbox = elm.service.inbox;
        inbox.subscribe("throws", Set.of(), Inbox.HANDLER_TIMEOUT, (_, _) -> {
            throw new StackOverflowError();
        });
        inbox.subscribe("hangs", Set.of("note"), Duration.ofMillis(10), (_, _) -> release.acquireUninterruptibly());
        inbox.subscribe("works", Set.of("note"), Inbox.HANDLER_TIMEOUT, (packet, _) -> seen.add(packet.id()));
        List<String> sent = List.of(send(Information.of("note", "{}")), send(Information.of("note", "{}")));
        soon(() ->
                seen.equals(sent) && inbox.stuckHandlers().equals(List.of("hangs")) && elm.faults.contains("failed"));
        release.release(2);
        soon(() -> inbox.stuckHandlers().isEmpty());
    }

    @Test
    void an_urgent_packet_overtakes_a_full_queue_of_a_handler() throws Exception {
        var started = new Semaphore(0);
        var release = new Semaphore(0);
        List<Integer> order = new CopyOnWriteArrayList<>();
        try (var worker = new SerialWorker("test", Inbox.HANDLER_TIMEOUT, elm.faults::add)) {
            worker.offer(PacketPriority.BULK, () -> {
                started.release();
                release.acquire();
            });
            started.acquire();
            long queued = IntStream.range(1, 1000)
                    .filter(number -> worker.offer(PacketPriority.BULK, () -> order.add(number)))
                    .count();
            // The last eighth of the 512 places is for urgent tasks.
            assertThat(queued).isEqualTo(512 - 512 / 8);
            assertThat(worker.offer(PacketPriority.URGENT, () -> order.add(0))).isTrue();
            release.release();
            soon(() -> order.size() == queued + 1);
            assertThat(order).isSorted();
        }
    }

    @Test
    void a_flood_of_alerts_raises_few_events_and_does_not_hide_the_alert_of_another_member() {
        Information alert = Information.of(Information.THREAT_ALERT, "{\"threat_type\":\"scan\"}")
                .to(new Destination.Members(List.of(elm.id())));
        for (int i = 0; i < 100; i++) {
            oak.service.send(alert);
        }
        soon(() -> elm.events.size() + Collections.frequency(List.copyOf(elm.faults), "rate_limited") == 100);
        assertThat(elm.events).hasSizeBetween(PacketService.REACTION_BURST, 99);
        String id = ash.service.send(alert);
        soon(() -> id.equals(elm.events.getLast().data().get("id")));
    }

    @Test
    void interests_are_stored_as_lines_like_those_of_earlier_releases() throws Exception {
        elm.close();
        elm.records.add("sound\nvision\n".getBytes(UTF_8));
        elm.start();

        elm.service.follow("text");

        assertThat(elm.records.getLast()).asString(UTF_8).isEqualTo("sound\ntext\nvision\n");
    }

    @Test
    void a_restart_keeps_interests_and_refuses_a_replay() throws Exception {
        elm.service.follow("vision");
        String id = send(Information.of("note", "{}"));
        elm.close();
        elm.interests(List.of());
        elm.start();
        assertThat(elm.graph().card(elm.id()).orElseThrow().interests()).containsExactly("vision");
        assertThat(elm.service.inbox.store(oak.service.store.require(id).signed(), List.of(oak.id())))
                .isFalse();
        send(Information.of("note", "{}"));
    }

    @Test
    void a_flood_displaces_only_the_ordinary_packets_of_its_sender() throws Exception {
        String record = send(Information.of(Information.KNOWLEDGE_DISCOVERY, "{}"));
        SignedPacket other = signed(ash, Information.of("note", "{}"));
        elm.service.inbox.store(other, List.of(ash.id()));
        for (int i = 0; i < 100; i++) {
            elm.service.inbox.store(
                    signed(oak, Information.of("bulk", Map.of("a", i + "x".repeat(16_000)))), List.of(oak.id()));
        }
        assertThat(elm.service.packets("bulk", 100)).hasSizeBetween(35, 48);
        assertThat(elm.service.packet(other.id())).isPresent();
        assertThat(elm.service.packet(record)).isPresent();
    }
}
