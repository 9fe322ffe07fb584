package network.mycelium.containers.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.fence.Fencing;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.WaitingException;
import network.mycelium.node.Fakes;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Reservation;
import network.mycelium.node.resources.Resource;
import network.mycelium.node.resources.Resources;
import org.junit.jupiter.api.Test;

/// What a replica in a grant reserves. The fake inventory fails any ordinary reservation.
class ClaimsTest {
    private static final Deployment WEB = Document.parse("""
            {"name": "web", "image": "nginx", "placement": {"grant": "r-1"},
             "resources": {"memoryMiB": 8}}""").deployment();

    private final List<String> events = new ArrayList<>();
    private final CleanupStack cleanup = new CleanupStack();
    private boolean hasEnded;
    private Runnable endGrant;

    private final Grants grants = new Grants() {
        @Override
        public List<Provided> provided() {
            return List.of(
                    new Provided("r-1", "oak", Map.of()),
                    new Provided("r-1", "elm", Map.of()),
                    new Provided("r-2", "ash", Map.of()));
        }

        @Override
        public Reservation reserveIn(Provided grant, String purpose, Map<Resource, Long> amounts, Runnable onEnd) {
            if (hasEnded) {
                throw new NoSuchElementException();
            }
            endGrant = onEnd;
            events.add("%d bytes of %s".formatted(amounts.get(Resource.MEMORY), grant.holder()));
            return Fakes.of(Reservation.class, Map.of("close", Fakes.doing(_ -> events.add("released"))));
        }
    };

    private void reserveSignedBy(String signer) throws Exception {
        Directive signed = new Directive(
                        "containers",
                        "",
                        Directive.Selector.EVERY,
                        1,
                        0,
                        Optional.empty(),
                        Instant.MAX,
                        1,
                        List.of(signer))
                .of("web", Directive.Needs.NONE, Directive.Spread.NODES, List.of());
        Director director = Fakes.of(Director.class, Map.of("directives", _ -> List.of(signed)));
        new Claims(Fakes.of(Resources.class, Map.of()), grants, director, Fakes.of(Fencing.class, Map.of()))
                .reserve(WEB, cleanup, () -> events.add("stopped"));
    }

    @Test
    void a_replica_takes_a_part_of_its_signers_grant_and_stops_with_it() throws Exception {
        reserveSignedBy("elm");
        endGrant.run();
        cleanup.close();
        assertThat(events).containsExactly("8388608 bytes of elm", "stopped", "released");
    }

    @Test
    void a_replica_waits_if_the_grant_is_foreign_or_has_just_ended() {
        assertThatExceptionOfType(WaitingException.class).isThrownBy(() -> reserveSignedBy("ash"));
        hasEnded = true;
        assertThatExceptionOfType(WaitingException.class)
                .isThrownBy(() -> reserveSignedBy("elm"))
                .withMessageContaining("waits for the grant r-1");
        assertThat(events).isEmpty();
    }
}
