package network.mycelium.identity.provider.health;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.MemberStatus;
import network.mycelium.identity.MemberStatus.State;
import network.mycelium.identity.Statement;
import network.mycelium.identity.core.state.Usage;
import network.mycelium.identity.core.wire.Key;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.Metric.Sample;
import network.mycelium.node.metrics.MetricSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Metrics of memberships, certificates, heartbeat links and statement quotas, while the node belongs to a network.
@Component
public final class MembershipMetrics implements MetricSource {
    /// The certificates that end first; alerts need no others.
    private static final int MAX_CERTIFICATES = 1_000;

    private final MembershipMonitor monitor;

    @Activate
    public MembershipMetrics(@Reference MembershipMonitor monitor) {
        this.monitor = monitor;
    }

    @Override
    public List<Metric> read() {
        MembershipReport report = monitor.report();
        List<Usage> usage = monitor.usage();
        return List.of(
                gauge("mycelium_memberships", "Memberships by state.", states(report.members())),
                gauge(
                        "mycelium_certificate_expiry_timestamp_seconds",
                        "When a member's certificate expires, for the 1000 that expire first.",
                        certificates(report.members())),
                gauge(
                        "mycelium_cloned_members",
                        "Members that this node sees running twice.",
                        Stream.of(new Sample("", Map.of(), report.clones().size()))),
                gauge(
                        "mycelium_heartbeat_links",
                        "Links to neighbours, by the power mode that is in effect on them.",
                        Stream.of(
                                new Sample("", Map.of("power", "normal"), (double) monitor.links(false)),
                                new Sample("", Map.of("power", "eco"), (double) monitor.links(true)))),
                gauge("mycelium_statement_objects", "Objects in a statement quota.", of(usage, Usage::objects)),
                gauge(
                        "mycelium_statement_quota_objects",
                        "Objects that a statement quota allows.",
                        of(usage, Usage::maxObjects)),
                gauge("mycelium_statement_bytes", "Bytes in a statement quota.", of(usage, Usage::bytes)),
                gauge(
                        "mycelium_statement_quota_bytes",
                        "Bytes that a statement quota allows.",
                        of(usage, Usage::maxBytes)));
    }

    private static Metric gauge(String name, String help, Stream<Sample> samples) {
        return new Metric(name, Metric.Type.GAUGE, help, samples.toList());
    }

    private static Stream<Sample> states(List<MemberStatus> members) {
        return Stream.of(State.values())
                .map(state -> new Sample("", Map.of("state", state.text()), (double)
                        members.stream().filter(one -> one.state() == state).count()));
    }

    private static Stream<Sample> certificates(List<MemberStatus> members) {
        return members.stream()
                .filter(one -> one.state() == State.MEMBER || one.state() == State.EXPIRED)
                .map(MemberStatus::member)
                .filter(member -> member.expires().isBefore(Statement.NEVER))
                .sorted(Comparator.comparing(Member::expires))
                .limit(MAX_CERTIFICATES)
                .map(member -> new Sample("", Map.of("member", member.name()), (double)
                        member.expires().getEpochSecond()));
    }

    private static Stream<Sample> of(List<Usage> usage, ToLongFunction<Usage> value) {
        return usage.stream()
                .map(one -> new Sample(
                        "",
                        new TreeMap<>(
                                Map.of("signer", one.operator().map(Key::peer).orElse("shared"), "kinds", one.kinds())),
                        (double) value.applyAsLong(one)));
    }
}
