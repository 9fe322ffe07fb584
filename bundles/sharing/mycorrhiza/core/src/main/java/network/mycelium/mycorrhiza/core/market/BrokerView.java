package network.mycelium.mycorrhiza.core.market;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.core.market.context.WireValues;
import network.mycelium.mycorrhiza.core.market.wire.ReportWire;
import network.mycelium.mycorrhiza.market.Amounts;
import network.mycelium.mycorrhiza.market.OfferStatus;
import network.mycelium.mycorrhiza.market.Urgency;
import network.mycelium.support.protobuf.StrictParser;

/// What a broker knows at one moment.
///
/// @param queue the waiting requests of all members, first in line first
/// @param usage the members that gave or used capacity, including those that the broker saw leave
public record BrokerView(
        List<OfferStatus> offers, List<Entry> queue, List<network.mycelium.mycorrhiza.market.MemberUsage> usage) {
    private static final StrictParser<ReportWire.BrokerReport> PARSER =
            new StrictParser<>(ReportWire.BrokerReport.getDescriptor(), ReportWire.BrokerReport.parser());

    /// A waiting request.
    ///
    /// @param place from 1; 0 before its first round
    public record Entry(
            String id,
            PeerId requester,
            Amounts amounts,
            Duration duration,
            Urgency urgency,
            Duration waited,
            int place) {}

    /// Copies the lists.
    public BrokerView {
        offers = List.copyOf(offers);
        queue = List.copyOf(queue);
        usage = List.copyOf(usage);
    }

    /// Encodes the view for another member.
    public byte[] toBytes() {
        ReportWire.BrokerReport.Builder report = ReportWire.BrokerReport.newBuilder();
        offers.forEach(offer -> report.addOffers(ReportWire.ReportedOffer.newBuilder()
                .setProvider(WireValues.write(offer.provider()))
                .setTerms(WireValues.write(offer.terms()))
                .setFree(WireValues.write(offer.free()))
                .setUnavailable(offer.unavailable())
                .setSpeed(offer.speed())
                .addAllJobKinds(new TreeSet<>(offer.jobKinds()))));
        queue.forEach(entry -> report.addQueue(ReportWire.ReportedRequest.newBuilder()
                .setId(entry.id())
                .setRequester(WireValues.write(entry.requester()))
                .setAmounts(WireValues.write(entry.amounts()))
                .setDuration(entry.duration().toMillis())
                .setUrgency(WireValues.write(entry.urgency()))
                .setWaited(Math.max(0, entry.waited().toMillis()))
                .setPlace(entry.place())));
        usage.forEach(member -> report.addUsage(ReportWire.ReportedUsage.newBuilder()
                .setMember(WireValues.write(member.member()))
                .setGave(member.gave().toMillis())
                .setUsed(member.used().toMillis())
                .setShare(member.share())));
        return report.build().toByteArray();
    }

    /// Decodes a view. The caller limits the number of bytes.
    ///
    /// @throws IllegalArgumentException if the bytes are not a valid view
    public static BrokerView parse(byte[] bytes) {
        ReportWire.BrokerReport report = PARSER.parse(bytes);
        return new BrokerView(
                report.getOffersList().stream().map(BrokerView::read).toList(),
                report.getQueueList().stream().map(BrokerView::read).toList(),
                report.getUsageList().stream().map(BrokerView::read).toList());
    }

    private static OfferStatus read(ReportWire.ReportedOffer in) {
        WireValues.require(Double.isFinite(in.getSpeed()), "Invalid speed: expected a number.");
        return new OfferStatus(
                WireValues.peer(in.getProvider()),
                WireValues.read(in.getTerms()),
                WireValues.read(in.getFree()),
                WireValues.reason(in.getUnavailable()),
                in.getSpeed(),
                in.getJobKindsList().stream().map(WireValues::jobKind).collect(Collectors.toSet()));
    }

    private static Entry read(ReportWire.ReportedRequest in) {
        return new Entry(
                WireValues.id(in.getId()),
                WireValues.peer(in.getRequester()),
                WireValues.read(in.getAmounts()),
                Duration.ofMillis(WireValues.duration(in.getDuration())),
                WireValues.read(in.getUrgency()),
                Duration.ofMillis(WireValues.millis(in.getWaited())),
                in.getPlace());
    }

    private static network.mycelium.mycorrhiza.market.MemberUsage read(ReportWire.ReportedUsage in) {
        WireValues.require(in.getShare() >= 0 && in.getShare() <= 1, "Invalid share: expected 0 to 1.");
        return new network.mycelium.mycorrhiza.market.MemberUsage(
                WireValues.peer(in.getMember()),
                Duration.ofMillis(WireValues.millis(in.getGave())),
                Duration.ofMillis(WireValues.millis(in.getUsed())),
                in.getShare());
    }
}
