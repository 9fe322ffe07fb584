package network.mycelium.federation.core;

import static network.mycelium.federation.core.Samples.A;
import static network.mycelium.federation.core.Samples.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import network.mycelium.federation.core.proto.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncodingTest {
    private final Side side = Samples.side(A, Level.FULL_BRIDGE, "service/shop", "namespace/lab", "cid/" + Samples.CID);
    private final Agreement agreement = Samples.half(side, B);
    private final Offer offer =
            new Offer(side, "Acme", Samples.NONCE, new Terms("T"), Limits.DEFAULT, Duration.ofDays(90), Samples.END);
    private final ServiceListing listing =
            new ServiceListing("shop.default", List.of(new ServiceListing.Port("dns", 53, true)), true);
    private final byte[] listings = ServiceListing.toWire(List.of(listing)).toByteArray();
    private final Isolation isolation = new Isolation(Isolation.Mode.PERMISSIVE, List.of(Export.parse("service/a")));

    @Test
    void documents_survive_their_encoding() {
        var proven = new ProvenAgreement(agreement.asRevoked().revisedAt(Samples.END), 3);
        assertThat(ProvenAgreement.parse(proven.toWire().toByteArray())).isEqualTo(proven);
        assertThat(Offer.parse(offer.toBytes())).isEqualTo(offer);
        assertThat(Answer.parse(new Answer(new byte[1], side, "B").toBytes()).side())
                .isEqualTo(side);
        assertThat(ServiceListing.parseAll(listings)).containsExactly(listing);
        assertThat(Isolation.parse(isolation.toBytes())).isEqualTo(isolation);
        assertThat(Suspension.parse(agreement.suspension().toBytes())).isEqualTo(new Suspension(Samples.NONCE, 2));
    }

    @Test
    void listings_are_merged_and_bounded() {
        assertThat(ServiceListing.merged(List.of(listing.readyIf(false), listing, listing.readyIf(false))))
                .containsExactly(listing);
        var wide = new ServiceListing(
                "wide.default", Collections.nCopies(100, listing.ports().getFirst()), true);
        assertThat(ServiceListing.bounded(Collections.nCopies(20, wide))).hasSize(16);
        assertThat(ServiceListing.bounded(Collections.nCopies(300, listing))).hasSize(ServiceListing.MAX);
    }

    @Test
    void damaged_documents_are_parsed_or_refused_and_never_crash() {
        Map<byte[], Function<byte[], ?>> parsers = Map.of(
                agreement.toBytes(),
                Agreement::parse,
                offer.toBytes(),
                Offer::parse,
                listings,
                ServiceListing::parseAll,
                isolation.toBytes(),
                Isolation::parse);
        parsers.forEach((bytes, parser) -> {
            var random = new Random(bytes.length);
            for (int round = 0; round < 1_000; round++) {
                byte[] damaged = bytes.clone();
                damaged[random.nextInt(bytes.length)] = (byte) random.nextInt();
                Throwable thrown = catchThrowable(() -> parser.apply(damaged));
                if (thrown != null) {
                    assertThat(thrown).isInstanceOf(IllegalArgumentException.class);
                }
            }
        });
    }

    @Test
    void an_agreement_beyond_a_limit_is_refused() {
        Wire.Agreement valid = agreement.toWire();
        Wire.BridgeEntry bridge = valid.getPartnerBridges(0);
        assertThat(List.of(
                        valid.toBuilder().addAllPartnerBridges(Collections.nCopies(BridgeEntry.MAX, bridge)),
                        valid.toBuilder()
                                .setPartnerBridges(
                                        0,
                                        bridge.toBuilder()
                                                .addAllAddresses(Collections.nCopies(
                                                        BridgeEntry.MAX_ADDRESSES, bridge.getAddresses(0)))),
                        valid.toBuilder()
                                .addAllUsedNonces(Collections.nCopies(Agreement.MAX_USED_NONCES, Samples.NONCE)),
                        valid.toBuilder()
                                .setOwn(valid.getOwn().toBuilder()
                                        .addAllExports(Collections.nCopies(Export.MAX, "service/a"))),
                        valid.toBuilder().setOwn(valid.getOwn().toBuilder().setLevelValue(Level.values().length)),
                        valid.toBuilder()
                                .setLimits(valid.getLimits().toBuilder().setBytesPerSecond(-1)),
                        valid.toBuilder().setExpires(Agreement.MAX_MILLIS + 1),
                        valid.toBuilder().setRevised(-1),
                        valid.toBuilder().setEpoch(-1)))
                .allSatisfy(invalid -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> Agreement.parse(invalid.build().toByteArray())));
    }

    @Test
    void another_version_is_refused_with_what_to_do() {
        byte[] bytes = offer.toBytes();
        bytes[1] = 2;
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Offer.parse(bytes))
                .withMessageContaining("Unsupported offer version 2: expected 1. Update the component");
    }

    @Test
    void a_token_survives_line_breaks_and_reports_damage() {
        String token = Token.OFFER.encode(offer.toBytes());
        assertThat(Token.OFFER.decode(" " + token.replaceAll("(.{60})", "$1\r\n") + "\n"))
                .isEqualTo(offer.toBytes());
        for (int length = "mycelium-offer:".length(); length < token.length() - 1; length++) {
            String cut = token.substring(0, length);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Token.OFFER.decode(cut))
                    .withMessageContaining("incomplete or damaged");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Token.ANSWER.decode(token))
                .withMessage("Invalid answer: this is an offer; use `federation accept`.");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Token.OFFER.decode("x".repeat(Token.MAX_CHARACTERS + 1)))
                .withMessageContaining("more than");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "shop", "service/", "service/Shop", "service/shop.default.svc.acme.internal", "secret/db"})
    void an_invalid_export_is_refused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Export.parse(text))
                .withMessageStartingWith("Invalid");
    }

    @Test
    void terms_have_one_hash_whatever_their_line_ends() {
        assertThat(new Terms("abc\r\n").hash())
                .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
        assertThat(new Terms("a\r\nb")).isEqualTo(new Terms("a\nb\n"));
        assertThatIllegalArgumentException().isThrownBy(() -> new Terms("a\033[2Jb"));
        assertThatIllegalArgumentException().isThrownBy(() -> new Terms("x".repeat(Terms.MAX_BYTES + 1)));
    }
}
