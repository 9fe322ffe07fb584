package network.mycelium.spores.core.latent;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import network.mycelium.libp2p.PeerId;
import network.mycelium.support.records.SignedRecords;

/// How two nodes come to the same records, in four messages: the sums of the one who begins; the other's sums,
/// and the versions that it has where they differ; what the other lacks, and whose records are wanted; those.
///
/// Where a message would be too large the rest follows the next time. One thread at a time, as [LatentRecords].
public final class Exchange {
    /// Bytes of records in one message.
    static final int MAX_GIVEN = 512 << 10;

    private final LatentRecords records;

    public Exchange(LatentRecords records) {
        this.records = records;
    }

    /// The first message.
    public LatentMessage begin() {
        return new LatentMessage(Sums.of(records.all()).toBytes(), Map.of(), List.of(), List.of(), List.of());
    }

    /// The second.
    ///
    /// @throws IllegalArgumentException if the first one has other sums than it must
    public LatentMessage answer(LatentMessage first) {
        List<SignedRecord> all = records.all();
        Sums mine = Sums.of(all);
        Sums theirs = Sums.parse(first.sums());
        return mine.isSame(theirs)
                ? LatentMessage.NOTHING
                : new LatentMessage(
                        mine.toBytes(), Sums.versions(mine.differing(theirs, all)), List.of(), List.of(), List.of());
    }

    /// The third; there is nothing to say if the second was not about sums.
    ///
    /// @throws IllegalArgumentException as [#answer]
    public LatentMessage give(LatentMessage second, long now) {
        List<SignedRecord> all = records.all();
        List<SignedRecord> differing = Sums.of(all).differing(Sums.parse(second.sums()), all);
        Map<PeerId, Long> mine = Sums.versions(differing);
        List<PeerId> lacking = differing.stream()
                .map(SignedRecord::author)
                .filter(author ->
                        !Objects.equals(mine.get(author), second.versions().get(author)))
                .toList();
        List<PeerId> wanted = second.versions().entrySet().stream()
                .filter(one -> !one.getValue().equals(mine.get(one.getKey())))
                .map(Map.Entry::getKey)
                .toList();
        return new LatentMessage(new byte[0], Map.of(), tell(lacking, now), wanted, List.of());
    }

    /// The last.
    public LatentMessage last(LatentMessage third, long now) {
        return LatentMessage.of(tell(third.wanted(), now));
    }

    /// For a client: who offers what it asks for, and what became of those whom it knows.
    public LatentMessage serve(LatentMessage question, long now) {
        Set<PeerId> authors = new LinkedHashSet<>();
        records.all().stream()
                .filter(one -> one.record().offers().stream()
                        .anyMatch(offer ->
                                question.services().contains(offer.service().name())))
                .forEach(one -> authors.add(one.author()));
        authors.addAll(question.wanted());
        return LatentMessage.of(tell(authors, now));
    }

    /// As much of it as a message has.
    public List<UnverifiedRecord> tell(Collection<PeerId> authors, long now) {
        return SignedRecords.page(
                authors.stream().flatMap(author -> records.tell(author, now).stream()),
                told -> told.envelope().length,
                MAX_GIVEN);
    }
}
