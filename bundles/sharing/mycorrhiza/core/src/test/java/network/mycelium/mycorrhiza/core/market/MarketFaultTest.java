package network.mycelium.mycorrhiza.core.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.mycelium.mycorrhiza.core.market.context.GrantEvent;
import network.mycelium.mycorrhiza.core.market.context.MarketMember;
import network.mycelium.mycorrhiza.core.market.context.Misconduct;
import network.mycelium.mycorrhiza.core.market.context.NodeContext;
import network.mycelium.mycorrhiza.core.market.context.ReceiptBook;
import network.mycelium.mycorrhiza.core.market.wire.Wire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.Job;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.RequestStatus;
import org.junit.jupiter.api.Test;

class MarketFaultTest {
    @Test
    void a_provider_that_offers_what_it_lacks_gets_no_work() {
        MarketScenario.shared(s -> {
            s.cheap().capacity = Amounts.of(1, 0);
            s.cheap().outgoing = message -> {
                Wire.MarketMessage.Builder changed = message.toBuilder();
                if (message.getAnnounce().hasOffer()) {
                    changed.getAnnounceBuilder().getOfferBuilder().clearInUse();
                }
                return changed.build();
            };
            String id = s.request(4, 60);
            s.awaitGrant(0.2, id, s.dear());
            assertThat(s.user().events).noneMatch(GrantEvent::firstChoice);
        });
    }

    @Test
    void a_provider_that_never_confirms_is_passed_over() {
        List<Consumer<SimulatedNode>> faults = List.of(
                node -> node.ignores = (_, message) -> message.hasAssign(),
                node -> node.drops(Wire.MarketMessage.BodyCase.RESERVED),
                node -> node.ignores = (_, message) -> message.hasRenew());
        faults.forEach(fault -> MarketScenario.shared(s -> {
            fault.accept(s.cheap());
            s.awaitGrant(20.2, s.request(4, 60), s.dear());
            s.run(20);
            assertThat(s.cheap().reservations).isEmpty();
        }));
    }

    @Test
    void a_requester_that_never_confirms_is_blocked_and_others_are_served() {
        MarketScenario.shared(s -> {
            s.user().ignores = (_, message) -> message.hasReserved();
            IntStream.range(0, 50).forEach(_ -> s.request(4, 60));
            s.run(1);
            String honest = s.broker().request(SimulatedMarket.cpus(4, 60));
            s.market().await(20, () -> s.broker().state(honest) == RequestStatus.State.GRANTED);
            assertThat(s.cheap().reports).contains(new SimulatedNode.Report(s.user().peer, Misconduct.NOT_CONFIRMED));
        });
    }

    @Test
    void a_requester_that_never_signs_loses_its_grants() {
        MarketScenario.shared(s -> {
            s.user().drops(Wire.MarketMessage.BodyCase.RECEIPT);
            s.granted(3600);
            s.run(31);
            assertThat(s.cheap().reports).contains(new SimulatedNode.Report(s.user().peer, Misconduct.UNSIGNED_USE));
            s.run(50);
            assertThat(s.cheap().reservations).isEmpty();
            assertThat(s.dear().reservations).isEmpty();
        });
    }

    @Test
    void short_grants_do_not_evade_receipts() {
        MarketScenario.shared(s -> {
            s.user().drops(Wire.MarketMessage.BodyCase.RECEIPT);
            IntStream.range(0, 100).forEach(_ -> s.request(4, 2));
            s.run(30);
            assertThat(s.cheap().reports).contains(new SimulatedNode.Report(s.user().peer, Misconduct.UNSIGNED_USE));
        });
    }

    @Test
    void a_member_whose_requests_the_broker_drops_asks_the_next_broker() {
        MarketScenario.shared(s -> {
            s.broker().ignores = (from, message) -> from.equals(s.user().peer) && message.hasDemand();
            String id = s.request(4, 5);
            s.awaitGrant(3.5, id, s.cheap());
            assertThat(s.user().core.broker()).contains(s.cheap().peer);
            s.run(20);
            assertThat(s.user().reports)
                    .containsExactly(new SimulatedNode.Report(s.broker().peer, Misconduct.DROPPED_REQUESTS));

            s.broker().ignores = (_, _) -> false;
            s.run(120);
            assertThat(s.cheap().core.brokerView()).isEmpty();
            s.granted(5);
            assertThat(s.user().core.broker()).contains(s.broker().peer);
        });
    }

    @Test
    void another_user_of_the_inventory_wins_a_race_with_a_grant() {
        MarketScenario.shared(s -> {
            s.cheap().onReserve = () -> s.cheap().reservations.put("deployment", Amounts.of(62, 0));
            s.awaitGrant(0.2, s.request(4, 60), s.dear());
            s.cheap().onReserve = () -> {};
            String second = s.request(4, 60);
            s.run(5);
            assertThat(s.user().state(second)).isEqualTo(RequestStatus.State.WAITING);
            s.cheap().reservations.remove("deployment");
            s.awaitGrant(1.1, second, s.cheap());
        });
    }

    @Test
    void a_dead_provider_is_withdrawn_and_replaced_within_5_s() {
        MarketScenario.shared(s -> {
            String id = s.granted(100);
            s.run(32);
            s.cheap().machine.crash();
            s.awaitGrant(5, id, s.dear());
            assertThat(s.broker().view().offers())
                    .extracting(OfferStatus::provider)
                    .containsExactly(s.dear().peer);
            assertThat(s.broker().view().usage())
                    .anyMatch(usage -> usage.member().equals(s.cheap().peer));
            assertThat(s.grantedSeconds(id)).isCloseTo(70, within(0.1));
            assertThat(s.user().reports)
                    .containsExactly(new SimulatedNode.Report(s.cheap().peer, Misconduct.BROKEN_GRANT));
        });
    }

    @Test
    void a_new_broker_serves_within_5_s_and_knows_the_usage() {
        MarketScenario.shared(s -> {
            String running = s.granted(100);
            s.run(31);
            s.broker().machine.crash();
            s.awaitGrant(5, s.request(4, 60), s.dear());
            assertThat(s.user().isGrantedBy(running, s.cheap())).isTrue();
            assertThat(s.usedSeconds(s.cheap())).isCloseTo(30, within(0.1));
        });
    }

    @Test
    void a_false_suspicion_breaks_no_grant() {
        MarketScenario.shared(s -> {
            String id = s.granted(100);
            s.run(3);
            s.user().setMembers(List.of(MarketMember.of(s.user().peer, "user")));
            s.run(5);
            assertThat(s.user().isGrantedBy(id, s.cheap())).isTrue();
            assertThat(s.user().events).hasSize(1);
        });
    }

    @Test
    void a_requester_sleeps_and_continues_without_blaming_the_provider() {
        MarketScenario.shared(s -> {
            String id = s.granted(7200);
            s.run(11);
            s.user().machine.pause();
            s.run(25);
            assertThat(s.cheap().reservations).isEmpty();
            s.run(3600);
            s.user().machine.resume();
            s.run(2);
            assertThat(s.user().isGrantedBy(id, s.cheap())).isTrue();
            assertThat(s.grantedSeconds(id)).isCloseTo(7190, within(0.1));
            assertThat(s.usedSeconds(s.broker())).isBetween(10.0, 30.1);
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void a_provider_sleeps_and_frees_its_capacity_when_it_wakes() {
        MarketScenario.shared(s -> {
            String id = s.granted(7200);
            s.cheap().machine.pause();
            s.awaitGrant(5, id, s.dear());
            s.run(3600);
            s.cheap().machine.resume();
            assertThat(s.cheap().reservations).isEmpty();
            s.run(1);
            s.granted(60);
            assertThat(s.cheap().reports).isEmpty();
        });
    }

    @Test
    void a_restarted_broker_gets_offers_requests_and_receipts_again() {
        MarketScenario.shared(s -> {
            IntStream.range(0, 3).forEach(_ -> s.request(4, 100));
            s.run(12);
            BrokerView before = s.broker().view();
            s.broker().restart();
            s.run(0.5);
            assertThat(s.broker().view().offers()).isEqualTo(before.offers());
            assertThat(s.broker().view().queue())
                    .hasSize(1)
                    .allMatch(entry -> entry.waited().toSeconds() == 12);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(20, within(0.1));
        });
    }

    @Test
    void a_restarted_provider_keeps_its_terms_and_its_pause() {
        MarketScenario.shared(s -> {
            String id = s.granted(100);
            s.cheap().restart();
            s.awaitGrant(10.2, id, s.dear());
            s.dear().call(MarketNode::pause);
            s.dear().restart();
            s.awaitGrant(3, id, s.cheap());
            assertThat(s.dear().core.status().offer().orElseThrow().unavailable())
                    .isEqualTo("paused");
        });
    }

    @Test
    void a_restarted_requester_releases_its_grant_and_requests_the_remaining_time() {
        MarketScenario.shared(s -> {
            String id = s.granted(100);
            s.run(35);
            s.user().restart();
            s.awaitGrant(0.5, id, s.cheap());
            assertThat(s.grantedSeconds(id)).isCloseTo(70, within(0.1));
            s.awaitState(71, id, RequestStatus.State.COMPLETED);
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void a_member_that_lost_its_receipts_continues_from_the_other_copy() {
        for (int number : List.of(1, 3)) {
            MarketScenario.shared(s -> {
                s.granted(30);
                s.run(32);
                s.market().node(number).stored.keySet().removeIf(key -> key.startsWith(ReceiptBook.PREFIX));
                s.market().node(number).restart();
                s.run(1);
                s.granted(40);
                s.run(42);
                assertThat(s.usedSeconds(s.broker())).isCloseTo(70, within(0.1));
                assertThat(s.reports()).isEmpty();
            });
        }
    }

    @Test
    void a_requester_that_crashes_repeatedly_signs_for_all_its_use() {
        MarketScenario.shared(s -> {
            String id = s.granted(1000);
            for (int crash = 0; crash < 5; crash++) {
                s.run(19);
                s.user().machine.crash();
                s.run(14);
                s.user().machine.start();
                s.awaitGrant(2, id, s.cheap());
            }
            s.run(5);
            s.user().call(MarketNode::stop);
            s.run(1);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(5 * 33 + 5, within(2.0));
            assertThat(s.cheap().reservations).isEmpty();
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void corrupt_entries_of_the_store_are_removed_and_unknown_ones_stay() {
        MarketScenario.shared(s -> {
            String id = s.granted(100);
            List<String> corrupt = List.of(Provider.KEY, ReceiptBook.PREFIX + "a/b", OpenRequest.PREFIX + "r-1");
            corrupt.forEach(key -> s.user().stored.put(key, new byte[] {0x12, 0x7f}));
            s.user().stored.put("future", new byte[] {1});
            s.user().restart();
            assertThat(s.user().core.corruptEntries()).hasSize(3).anyMatch(entry -> entry.startsWith("offer: Invalid"));
            assertThat(s.user().stored).containsOnlyKeys("future", OpenRequest.PREFIX + id);
            s.awaitGrant(0.5, id, s.cheap());
        });
    }

    @Test
    void a_provider_that_always_takes_its_capacity_back_is_passed_over() {
        MarketScenario.shared(s -> {
            String id = s.granted(100);
            for (SimulatedNode next : List.of(s.cheap(), s.dear())) {
                s.cheap().call(MarketNode::pause);
                s.cheap().call(MarketNode::resume);
                s.run(0.2);
                assertThat(s.user().isGrantedBy(id, next)).isTrue();
            }
            assertThat(s.reports()).isEmpty();
        });
    }

    @Test
    void a_provider_that_never_ends_a_job_loses_it() {
        MarketScenario.shared(s -> {
            List.of(s.cheap(), s.dear()).forEach(node -> node.call(core -> core.setJobKinds(Set.of("sum"))));
            s.run(0.1);
            s.cheap().drops(Wire.MarketMessage.BodyCase.ENDED);
            s.user().outgoing = message -> {
                Wire.Renew renew = message.getRenew();
                if (renew.getNumber() > 0) {
                    Wire.Renewed.Builder renewed = Wire.Renewed.newBuilder()
                            .setGrant(renew.getGrant())
                            .setRequest(renew.getRequest())
                            .setNumber(renew.getNumber());
                    s.market()
                            .simulation
                            .after(
                                    1000,
                                    () -> s.user()
                                            .receive(
                                                    s.cheap().peer,
                                                    NodeContext.message().setRenewed(renewed)));
                }
                return message;
            };
            String id = s.user().request(SimulatedMarket.cpus(1, 30), Optional.of(new Job("sum", "")));
            s.awaitGrant(0.2, id, s.cheap());
            s.awaitGrant(51, id, s.dear());
        });
    }

    @Test
    void waiting_requests_return_to_the_first_broker() {
        MarketScenario.shared(s -> {
            s.broker().ignores = (_, message) -> message.hasDemand();
            IntStream.range(0, 3).forEach(_ -> s.request(4, 1000));
            s.run(5);
            s.broker().ignores = (_, _) -> false;
            assertThat(s.cheap().view().queue()).hasSize(1);
            s.run(60);
            assertThat(s.broker().view().queue()).hasSize(1);
        });
    }

    @Test
    void a_broker_sleeps_and_serves_again_when_it_wakes() {
        MarketScenario.shared(s -> {
            s.broker().machine.pause();
            s.awaitGrant(5, s.request(4, 60), s.cheap());
            s.run(1000);
            s.broker().machine.resume();
            s.run(2);
            s.granted(60);
            assertThat(s.user().core.broker()).contains(s.broker().peer);
            assertThat(s.usedSeconds(s.broker())).isCloseTo(60, within(0.1));
        });
    }
}
