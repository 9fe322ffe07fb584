package network.mycelium.federation.provider.agreement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Limits;
import network.mycelium.federation.core.Suspension;
import network.mycelium.identity.Statement;
import network.mycelium.identity.StatementDescriber;
import network.mycelium.node.command.Sizes;
import org.osgi.service.component.annotations.Component;

/// Shows federation statements to the operators and validators who approve them.
@Component
public final class AgreementDescriber implements StatementDescriber {
    @Override
    public Optional<List<String>> describe(Statement statement) {
        return switch (statement.kind()) {
            case Agreement.KIND ->
                Optional.of(
                        statement.key().equals(Isolation.KEY)
                                ? facts(Isolation.parse(statement.body()))
                                : facts(Agreement.parse(statement.body())));
            case Suspension.KIND ->
                Optional.of(List.of("suspends epoch %d of the agreement; one operator's signature suffices"
                        .formatted(Suspension.parse(statement.body()).epoch())));
            default -> Optional.empty();
        };
    }

    private static List<String> facts(Isolation isolation) {
        List<String> facts =
                new ArrayList<>(List.of("isolation " + isolation.mode().text()));
        isolation.exports().forEach(export -> facts.add("any network discovers " + export));
        return facts;
    }

    private static List<String> facts(Agreement half) {
        List<String> facts = new ArrayList<>();
        facts.add("%s %s (%s)"
                .formatted(
                        half.revoked() ? "revokes the agreement with" : "agreement with", half.name(), half.partner()));
        if (half.revoked()) {
            return facts;
        }
        facts.add("level " + half.own().level().text());
        half.own().exports().forEach(export -> facts.add("exports " + export));
        half.own().bridges().forEach(bridge -> facts.add("bridge %s on %s".formatted(bridge.key(), bridge.member())));
        facts.add("limits " + limits(half.limits()));
        if (half.epoch() > 0) {
            facts.add("epoch %d, which lifts the suspensions of earlier epochs".formatted(half.epoch()));
        }
        if (!half.terms().isEmpty()) {
            facts.add("terms with SHA-256 " + half.terms().hash());
            half.terms().text().lines().forEach(line -> facts.add("terms: " + line));
        }
        facts.add("valid until " + half.expires());
        return facts;
    }

    public static String limits(Limits limits) {
        return "%d streams, %s"
                .formatted(
                        limits.streams(),
                        limits.bytesPerSecond() == 0 ? "any bandwidth" : Sizes.text(limits.bytesPerSecond()) + "/s");
    }
}
