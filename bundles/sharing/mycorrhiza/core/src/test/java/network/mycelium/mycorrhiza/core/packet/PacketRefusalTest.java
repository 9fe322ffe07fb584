package network.mycelium.mycorrhiza.core.packet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.mesh.wire.PacketFrame;
import network.mycelium.mycorrhiza.market.Price;
import network.mycelium.mycorrhiza.mesh.Destination;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.PacketPriority;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import network.mycelium.wire.ProtoWriter;
import org.junit.jupiter.api.Test;

class PacketRefusalTest {
    private final SimulatedMesh mesh = SimulatedMesh.chain(4);
    private final SimulatedMesh.Node sender = mesh.node(0);
    private final SimulatedMesh.Node receiver = mesh.node(1);
    private final Information note = Information.of("note", "{\"a\":1}").to(mesh.members(1));

    private Frame frame(Information information, long created, long nonce) {
        return Frame.of(sender.codec.sign(information, created, nonce), List.of(sender.id), 0);
    }

    private Reception receive(Frame frame) {
        return receiver.router.receive(frame.path().getLast(), frame.encode());
    }

    @Test
    void none_of_10_000_mutated_packets_is_accepted() {
        byte[] valid = sender.codec
                .sign(note.withRule("k", "v"), SimulatedMesh.EPOCH, 1)
                .envelope();
        var random = new Random(Seeds.first());
        for (int i = 0; i < Seeds.rounds("mutations", 10_000); i++) {
            byte[] mutated = mutate(valid, random);
            byte[] frame = new ProtoWriter()
                    .bytes(1, mutated)
                    .bytes(2, sender.id.bytes())
                    .toBytes();
            mesh.simulation.run(Duration.ofMillis(1));
            assertThat(receiver.router.receive(sender.id, frame))
                    .isNotIn(Reception.ACCEPTED, Reception.DUPLICATE, Reception.RATE_LIMITED);
        }
        assertThat(receiver.arrivals).isEmpty();
        assertThat(receive(Frame.of(PacketCodec.decode(valid), List.of(sender.id), 0)))
                .isEqualTo(Reception.ACCEPTED);
    }

    private static byte[] mutate(byte[] valid, Random random) {
        int at = random.nextInt(valid.length);
        var out = new ByteArrayOutputStream();
        out.write(valid, 0, at);
        int rest = valid.length - at;
        switch (random.nextInt(5)) {
            case 0 -> out.write(valid, at + 1, rest - 1);
            case 1 -> {
                out.write(random.nextInt(256));
                out.write(valid, at, rest);
            }
            case 2 -> {
                out.write(valid, at, rest);
                out.writeBytes(
                        new ProtoWriter().varint(6 + random.nextInt(50), at).toBytes());
            }
            default -> {
                out.write(valid[at] ^ (1 + random.nextInt(255)));
                out.write(valid, at + 1, rest - 1);
            }
        }
        return out.toByteArray();
    }

    @Test
    void a_packet_of_another_network_or_of_a_stranger_is_refused() {
        SignedPacket foreign = new PacketCodec(NumberedSigner.of(1), "other").sign(note, SimulatedMesh.EPOCH, 1);
        assertThat(receive(Frame.of(foreign, List.of(sender.id), 0))).isEqualTo(Reception.FORGED);
        var stranger = new PacketCodec(NumberedSigner.of(99), SimulatedMesh.NETWORK);
        SignedPacket packet = stranger.sign(note, SimulatedMesh.EPOCH, 1);
        assertThat(receive(Frame.of(packet, List.of(stranger.self(), sender.id), 0)))
                .isEqualTo(Reception.NOT_MEMBER);
        assertThat(receiver.arrivals).isEmpty();
    }

    @Test
    void a_replay_is_refused_inside_and_after_the_time_window() {
        Frame frame = frame(note, SimulatedMesh.EPOCH, 1);
        assertThat(receive(frame)).isEqualTo(Reception.ACCEPTED);
        mesh.simulation.run(Duration.ofMinutes(69));
        assertThat(receive(frame)).isEqualTo(Reception.DUPLICATE);
        mesh.simulation.run(Duration.ofMinutes(2));
        assertThat(receive(frame)).isEqualTo(Reception.EXPIRED);
        assertThat(receiver.arrivals).hasSize(1);
    }

    @Test
    void gossip_carries_only_its_publishers_own_packets_for_all() {
        Information toAll = note.to(Destination.ALL);
        byte[] valid = sender.codec.sign(toAll, SimulatedMesh.EPOCH, 1).envelope();
        assertThat(receiver.router.receiveBroadcast(mesh.node(2).id, valid)).isEqualTo(Reception.INVALID_PATH);
        assertThat(List.of(
                        new PacketBody(SimulatedMesh.EPOCH, note, ""),
                        new PacketBody(SimulatedMesh.EPOCH, toAll.withHopLimit(2), ""),
                        new PacketBody(SimulatedMesh.EPOCH, toAll, "ab".repeat(16))))
                .map(body -> receiver.router.receiveBroadcast(
                        sender.id, sender.codec.sign(body, 1).envelope()))
                .containsOnly(Reception.INVALID_PATH);
        assertThat(receiver.router.receiveBroadcast(sender.id, valid)).isEqualTo(Reception.ACCEPTED);
        assertThat(receiver.router.receiveBroadcast(sender.id, valid)).isEqualTo(Reception.DUPLICATE);
        assertThat(receiver.arrivals).hasSize(1);
    }

    @Test
    void a_full_replay_guard_still_refuses_what_it_has_forgotten() {
        var guard = new ReplayGuard(10);
        List<SignedPacket> packets = IntStream.range(0, 50)
                .mapToObj(i -> sender.codec.sign(note, SimulatedMesh.EPOCH + i, i))
                .toList();
        packets.forEach(packet -> guard.add(packet, SimulatedMesh.EPOCH));
        assertThat(guard.size()).isEqualTo(10);
        assertThat(packets).allMatch(packet -> guard.find(packet).isPresent() || guard.mayBeForgotten(packet));
        assertThat(guard.mayBeForgotten(receiver.codec.sign(note, SimulatedMesh.EPOCH, 1)))
                .isFalse();
    }

    @Test
    void a_packet_that_waited_too_long_or_comes_from_the_future_is_refused() {
        assertThat(receive(frame(note, SimulatedMesh.EPOCH, 1)
                        .olderBy(note.lifetime().toMillis())))
                .isEqualTo(Reception.EXPIRED);
        assertThat(receive(frame(note, SimulatedMesh.EPOCH + Duration.ofHours(2).toMillis(), 1)))
                .isEqualTo(Reception.EXPIRED);
    }

    @Test
    void a_path_is_checked_against_the_signed_hop_limit_and_for_loops() {
        Frame frame = frame(note.withHopLimit(2), SimulatedMesh.EPOCH, 1);
        PeerId relay = mesh.node(2).id;
        PeerId other = mesh.node(3).id;
        assertThat(List.of(
                        frame.through(relay).through(other),
                        frame.through(sender.id),
                        frame.withRoute(List.of(relay, other)),
                        frame.withRoute(List.of(sender.id)),
                        frame.withRoute(List.of(receiver.id)),
                        frame.withFlood(2),
                        Frame.of(frame.packet(), List.of(relay), 0)))
                .allMatch(bad -> receive(bad) == Reception.INVALID_PATH);
        assertThat(receiver.router.receive(relay, frame.encode())).isEqualTo(Reception.INVALID_PATH);
        assertThat(receiver.router.receiveBroadcast(sender.id, frame.packet().envelope()))
                .isEqualTo(Reception.INVALID_PATH);
        assertThat(receive(frame.through(relay))).isEqualTo(Reception.ACCEPTED);
    }

    private byte[] frameWith(ProtoWriter extra, Information information, List<PeerId> route) {
        var body = new ByteArrayOutputStream();
        body.writeBytes(new PacketBody(SimulatedMesh.EPOCH, information, "").encode(1));
        body.writeBytes(extra.toBytes());
        var frame = new ProtoWriter()
                .bytes(1, sender.codec.seal(body.toByteArray()))
                .bytes(2, sender.id.bytes());
        route.forEach(peer -> frame.bytes(3, peer.bytes()));
        return frame.toBytes();
    }

    @Test
    void an_oversized_or_invalid_payload_is_refused_by_sender_and_receiver() {
        String large = "{\"a\":\"%s\"}".formatted("é".repeat(8_200));
        for (String payload : List.of(large, "[]", "{", "")) {
            assertThatThrownBy(() -> Information.of("note", payload)).isInstanceOf(IllegalArgumentException.class);
            byte[] frame = frameWith(new ProtoWriter().text(13, payload), note, List.of());
            assertThat(receiver.router.receive(sender.id, frame)).isEqualTo(Reception.MALFORMED);
        }
        assertThat(receiver.router.receive(sender.id, new byte[1 << 20])).isEqualTo(Reception.MALFORMED);
    }

    @Test
    void a_relay_passes_on_an_unknown_type_with_an_unknown_field() {
        Information future =
                Information.of("future/type", "{\"n\": 12345678901234567890}").to(mesh.members(2));
        receiver.router.receive(
                sender.id, frameWith(new ProtoWriter().text(99, "new"), future, List.of(mesh.node(2).id)));
        mesh.simulation.run(Duration.ofSeconds(1));
        assertThat(mesh.node(2).arrivals.getFirst().packet().information()).isEqualTo(future);
    }

    @Test
    void a_flooding_member_is_limited_and_others_are_not() {
        for (int i = 0; i < 450; i++) {
            receive(frame(note, SimulatedMesh.EPOCH, i));
        }
        assertThat(receiver.arrivals).hasSize(4 * PacketRouter.SEND_RATE);
        for (int i = 0; i < 2 * PacketRouter.LINK_RATE; i++) {
            receiver.router.receive(sender.id, new byte[1]);
        }
        assertThat(receiver.router.receive(sender.id, new byte[1])).isEqualTo(Reception.RATE_LIMITED);
        assertThat(mesh.deliver(2, note.withAcknowledged(true)).retries()).isZero();
    }

    @Test
    void a_sender_is_refused_above_its_rate() {
        for (int i = 0; i < 2 * PacketRouter.SEND_RATE; i++) {
            sender.router.send(note);
        }
        assertThatThrownBy(() -> sender.router.send(note)).hasMessageContaining("100 packets a second");
    }

    @Test
    void the_protocol_page_and_the_schema_have_the_bytes_that_the_codec_writes() throws IOException {
        Information information = note.withAcknowledged(true).withPriority(PacketPriority.URGENT);
        byte[] body = new PacketBody(SimulatedMesh.EPOCH, information, "").encode(7);
        Frame frame = frame(information, SimulatedMesh.EPOCH, 7).olderBy(3);
        VectorPage.check(
                "mesh.md",
                Map.of(
                        "body",
                        body,
                        "id",
                        HexFormat.of().parseHex(frame.packet().id()),
                        "frame",
                        frame.encode()));
        assertThat(PacketFrame.parseFrom(frame.encode()).getAge()).isEqualTo(3);
        var gradient = new Destination.Gradient(Destination.Quantity.MEMORY, 0.5, "vision", Optional.of(Price.of(0)));
        for (Destination to : List.of(Destination.ALL, gradient, new Destination.Interest("a"), mesh.members(1, 2))) {
            var written = new PacketBody(1, information.to(to).withRule("a", "").withRule("b", "c"), "ab".repeat(16));
            var generated = network.mycelium.mycorrhiza.core.mesh.wire.PacketBody.parseFrom(written.encode(-1));
            assertThat(generated.getUnknownFields().asMap()).isEmpty();
            assertThat(generated.toByteArray()).isEqualTo(written.encode(-1));
            assertThat(PacketBody.decode(generated.toByteArray())).isEqualTo(written);
        }
    }
}
