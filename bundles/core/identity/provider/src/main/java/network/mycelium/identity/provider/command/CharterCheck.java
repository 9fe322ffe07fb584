package network.mycelium.identity.provider.command;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import network.mycelium.identity.Charters;
import network.mycelium.identity.Charters.Charter;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Statements;
import network.mycelium.libp2p.Host;
import network.mycelium.node.health.HealthCheck;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Checks that the operators can still control the network: alarms, how many keys may be lost, recovery codes that were
/// not verified recently, and this node's clock.
@Component
public final class CharterCheck implements HealthCheck {
    /// How old the last sight of a recovery code may be.
    static final Duration CODES = Duration.ofDays(365);
    /// What the network tolerates.
    static final Duration CLOCK = Duration.ofHours(2);

    private final InstantSource clock;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Charters charters;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Presence presence;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Host host;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Statements statements;

    @Activate
    public CharterCheck() {
        this(InstantSource.system());
    }

    CharterCheck(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public String name() {
        return "charter";
    }

    @Override
    public Finding look() {
        Charters office = charters;
        if (office == null) {
            return new Finding("in no network", List.of());
        }
        List<Problem> problems = new ArrayList<>();
        clock(problems);
        Charter charter = office.present();
        int holders = charter.operators().size() + charter.recovery().size();
        if (isOperator(charter)) {
            office.alarms()
                    .forEach(alarm -> problems.add(new Problem(alarm, "see `network charter log` and docs/keys.md")));
            keys(charter, holders, problems);
            codes(office, charter, problems);
            problems.addAll(OperatorCandidates.problems(office, statements));
        }
        return new Finding(
                "version %d, %d of %d keys sign the next one"
                        .formatted(charter.version(), charter.threshold(), holders),
                problems);
    }

    private boolean isOperator(Charter charter) {
        Host self = host;
        return self != null
                && charter.operators().stream()
                        .anyMatch(operator -> operator.peer().equals(self.id()));
    }

    private void clock(List<Problem> problems) {
        Presence there = presence;
        Duration ahead = there == null ? Duration.ZERO : there.ahead();
        if (ahead.abs().compareTo(CLOCK) > 0) {
            problems.add(new Problem(
                    "this node's clock is %s %s the other members'"
                            .formatted(rounded(ahead.abs()), ahead.isNegative() ? "behind" : "ahead of"),
                    "synchronise the host's clock with NTP"));
        }
    }

    private static String rounded(Duration offset) {
        long days = offset.toDays();
        if (days < 2) {
            return offset.toMinutes() + " minutes";
        }
        return days < 2 * 365 ? days + " days" : days / 365 + " years";
    }

    /// One key alone is what its founder chose, and was told.
    private static void keys(Charter charter, int holders, List<Problem> problems) {
        if (holders > 1 && holders == charter.threshold()) {
            problems.add(new Problem(
                    "no key of the charter may be lost: all %d must sign the next one".formatted(holders),
                    "add an operator (`network charter add`) or codes (`network charter new-codes`)"));
        }
    }

    private void codes(Charters office, Charter charter, List<Problem> problems) {
        Duration age = Duration.between(office.codeChecked(), clock.instant());
        if (!charter.recovery().isEmpty() && age.compareTo(CODES) > 0) {
            problems.add(new Problem(
                    "no recovery code was verified on this node for %d days".formatted(age.toDays()),
                    "verify your code with `network charter check-code`"));
        }
    }
}
