package network.mycelium.bft.core.message;

import static network.mycelium.bft.core.Votes.BLOCK;
import static network.mycelium.bft.core.Votes.EPOCH;
import static network.mycelium.bft.core.Votes.certificate;
import static network.mycelium.bft.core.Votes.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.message.JournalRecord.Begun;
import network.mycelium.bft.core.message.JournalRecord.Promised;
import network.mycelium.bft.core.message.JournalRecord.Proven;
import network.mycelium.bft.core.message.JournalRecord.Received;
import network.mycelium.bft.core.message.JournalRecord.Saved;
import network.mycelium.bft.core.proto.Wire;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.bft.core.vote.Evidence;
import network.mycelium.bft.core.vote.Kind;
import network.mycelium.bft.core.vote.Subject;
import network.mycelium.schemas.Comparisons;
import network.mycelium.schemas.RandomMessages;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class CodecTest {
    private static final Schema SCHEMA = Schema.of("mycelium/bft/v1/simplex.proto");
    private static final Block FIRST = Block.first(EPOCH, BLOCK);
    private static final Block NEXT = new Block(1, 3, 0, FIRST.hash(), BLOCK, new byte[] {1, 2, 3});
    private static final Subject NOTARISED = new Subject(Kind.NOTARIZE, 3, NEXT.hash());
    private static final Subject FINAL = new Subject(Kind.FINALIZE, 3, NEXT.hash());
    private static final Certificate FINALIZATION = certificate(FINAL, 0, 1, 3);

    private static Map<String, Message> messages() {
        Map<String, Message> messages = new LinkedHashMap<>();
        messages.put("propose", new Message.Propose(NEXT, vote(2, NOTARISED)));
        messages.put("cast", new Message.Cast(vote(1, Subject.nullify(2))));
        messages.put("certified", new Message.Certified(certificate(Subject.nullify(2), 0, 1, 2), Optional.empty()));
        messages.put("certified-block", new Message.Certified(certificate(NOTARISED, 0, 1, 2), Optional.of(NEXT)));
        messages.put("standing", new Message.Standing(4, 3));
        messages.put("fetch", new Message.Fetch(1, 2));
        messages.put("catch-up", new Message.CatchUp(1, 40, 1 << 20));
        messages.put("decided", new Message.Decided(List.of(NEXT), FINALIZATION));
        messages.put("snapshot-part", new Message.SnapshotPart(NEXT, FINALIZATION, 5, 3, new byte[] {8, 9}));
        return messages;
    }

    private static Map<String, JournalRecord> journal() {
        return Map.of(
                "begun", new Begun(EPOCH, false),
                "promised", new Promised(vote(0, NOTARISED)),
                "received", new Received(FIRST),
                "proven", new Proven(FINALIZATION),
                "saved", new Saved(new Snapshot(NEXT, Optional.of(FINALIZATION), new byte[] {8, 9})));
    }

    @Test
    void each_message_comes_back_as_it_was() {
        messages()
                .forEach((name, message) -> assertThat(MessageCodec.decode(MessageCodec.encode(message)))
                        .as(name)
                        .usingRecursiveComparison()
                        .isEqualTo(message));
    }

    @Test
    void the_page_has_these_bytes() throws Exception {
        Map<String, byte[]> vectors = new LinkedHashMap<>();
        messages().forEach((name, message) -> vectors.put(name, MessageCodec.encode(message)));
        vectors.put("epoch", EPOCH.bytes());
        vectors.put("signed", NOTARISED.signingInput(EPOCH));
        vectors.put("header", NEXT.header());
        vectors.put("hash", NEXT.hash().bytes());
        vectors.put("finalization", VoteCodec.encode(FINALIZATION));
        vectors.put("evidence", VoteCodec.encode(new Evidence(vote(1, FINAL), vote(1, Subject.nullify(3)))));
        journal().forEach((name, record) -> {
            List<byte[]> parts = JournalCodec.encode(record);
            for (int i = 0; i < parts.size(); i++) {
                vectors.put("journal-" + name + (i == 0 ? "" : "-state"), parts.get(i));
            }
        });
        VectorPage.check("consensus.md", vectors);
    }

    @Test
    void messages_follow_their_schema() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        var messages = new RandomMessages(random);
        messages.where("Subject.kind", r -> r.nextBoolean() ? 0 : 2)
                .where("Subject.view", RandomMessages.numbers(1, Long.MAX_VALUE - 1))
                .where("Subject.block", RandomMessages.bytes(32))
                .where("Vote.signer", RandomMessages.numbers(0, 999))
                .where("Signature.signer", RandomMessages.numbers(0, 999))
                .where("Vote.signature", RandomMessages.bytes(64))
                .where("Signature.signature", RandomMessages.bytes(64))
                .where("Block.parent", RandomMessages.bytes(32))
                .where("Block.root", RandomMessages.bytes(32))
                .where("CatchUp.offset", RandomMessages.numbers(0, Integer.MAX_VALUE))
                .where("SnapshotPart.size", RandomMessages.numbers(0, Integer.MAX_VALUE))
                .where("SnapshotPart.offset", RandomMessages.numbers(0, Integer.MAX_VALUE));
        for (String[] required : new String[][] {
            {"Vote.subject", "Subject"},
            {"Certificate.subject", "Subject"},
            {"Evidence.first", "Vote"},
            {"Evidence.second", "Vote"},
            {"Propose.block", "Block"},
            {"Propose.vote", "Vote"},
            {"Cast.vote", "Vote"},
            {"Certified.certificate", "Certificate"},
            {"Decided.certificate", "Certificate"},
            {"SnapshotPart.certificate", "Certificate"},
            {"SnapshotPart.block", "Block"},
            {"Message.propose", "Propose"},
            {"Message.cast", "Cast"},
            {"Message.certified", "Certified"},
            {"Message.standing", "Standing"},
            {"Message.fetch", "Fetch"},
            {"Message.catch_up", "CatchUp"},
            {"Message.decided", "Decided"},
            {"Message.snapshot_part", "SnapshotPart"}
        }) {
            messages.where(required[0], r -> messages.next(SCHEMA.message(required[1])));
        }
        assertThat(SCHEMA.objections()).isEmpty();
        Comparisons.check(SCHEMA.message("Message"), messages, random, MessageCodec::decode, MessageCodec::encode);
        Comparisons.check(SCHEMA.message("Certificate"), messages, random, VoteCodec::certificate, VoteCodec::encode);
        Comparisons.check(SCHEMA.message("Evidence"), messages, random, VoteCodec::evidence, VoteCodec::encode);
    }

    @Test
    void a_message_with_a_missing_or_excessive_part_is_rejected() {
        Wire.Block block = VoteCodec.toWire(NEXT);
        Wire.Certificate certificate = VoteCodec.toWire(FINALIZATION);
        Wire.Signature signature = certificate.getSignature(0);
        var valid = Wire.Decided.newBuilder().addBlock(block).setCertificate(certificate);
        Map.of(
                        valid.clone().clearCertificate(), "lacks its certificate",
                        valid.clone().addBlock(block.toBuilder().clearRoot()), "lacks its block",
                        valid.clone().addBlock(block.toBuilder().setHeight(-1)), "Invalid height",
                        valid.clone().addAllBlock(Collections.nCopies(1 << 18, Wire.Block.getDefaultInstance())),
                                "too many values",
                        valid.clone()
                                        .setCertificate(certificate.toBuilder()
                                                .addAllSignature(Collections.nCopies(1_000, signature))),
                                "too many values",
                        valid.clone()
                                        .setCertificate(certificate.toBuilder()
                                                .addSignature(
                                                        signature.toBuilder().setSigner(1_000))),
                                "Invalid validator",
                        valid.clone()
                                        .setCertificate(certificate.toBuilder()
                                                .addSignature(
                                                        signature.toBuilder().clearSignature())),
                                "64 bytes")
                .forEach((decided, reason) -> {
                    byte[] bytes = Wire.Message.newBuilder()
                            .setDecided(decided)
                            .build()
                            .toByteArray();
                    assertThatThrownBy(() -> MessageCodec.decode(bytes))
                            .isInstanceOf(IllegalArgumentException.class)
                            .hasMessageContaining(reason);
                });
    }

    private static List<byte[]> log(JournalRecord... records) {
        List<byte[]> log = new ArrayList<>();
        for (JournalRecord record : records) {
            log.addAll(JournalCodec.encode(record));
        }
        return log;
    }

    private static List<JournalRecord> decode(List<byte[]> log) {
        List<JournalRecord> journal = new ArrayList<>();
        JournalCodec.decode(log).forEach(journal::add);
        return journal;
    }

    @Test
    void a_journal_comes_back_with_a_snapshot_of_several_records() {
        var large = new byte[(5 << 20) / 2];
        new Random(1).nextBytes(large);
        JournalRecord[] records = {
            new Begun(EPOCH, true),
            new Promised(vote(0, NOTARISED)),
            new Saved(new Snapshot(NEXT, Optional.of(FINALIZATION), large)),
            new Received(NEXT),
            new Saved(new Snapshot(FIRST, Optional.empty(), new byte[0])),
            new Proven(FINALIZATION)
        };
        List<byte[]> log = log(records);
        assertThat(log).hasSize(9);
        List<JournalRecord> journal = decode(log);
        assertThat(journal).hasSameSizeAs(records);
        assertThat(log(journal.toArray(JournalRecord[]::new))).containsExactlyElementsOf(log);
    }

    @Test
    void a_snapshot_without_its_end_is_left_out() {
        List<byte[]> log = log(new Received(NEXT), new Saved(new Snapshot(NEXT, Optional.empty(), new byte[3 << 20])));
        log.removeLast();
        log.addAll(log(new Proven(FINALIZATION)));
        assertThat(decode(log))
                .usingRecursiveComparison()
                .isEqualTo(List.of(new Received(NEXT), new Proven(FINALIZATION)));
        assertThatThrownBy(() -> decode(List.of(new byte[] {0x78, 1}))).hasMessageContaining("no known kind");
    }
}
