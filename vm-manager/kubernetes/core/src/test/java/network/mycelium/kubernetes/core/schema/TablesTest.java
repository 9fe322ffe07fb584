package network.mycelium.kubernetes.core.schema;

import static network.mycelium.kubernetes.core.schema.Samples.pod;
import static network.mycelium.kubernetes.core.schema.Samples.yaml;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import org.junit.jupiter.api.Test;

class TablesTest {
    private static final Instant CREATED = Instant.parse("2025-01-31T12:00:00Z");

    @Test
    void a_pod_shows_why_it_does_not_run() {
        JsonObject pod = Metadata.with(
                        pod("{nodeName: ash, containers: [{name: a}, {name: b}]}"), "creationTimestamp", CREATED)
                .with("status", yaml("""
                phase: Running
                containerStatuses:
                - {name: a, ready: true, state: {running: {}}}
                - name: b
                  restartCount: 3
                  state: {waiting: {reason: CrashLoopBackOff}}
                  lastState: {terminated: {finishedAt: "2025-01-31T12:03:00Z"}}"""));
        Instant now = CREATED.plusSeconds(200);

        assertEquals(
                List.of("web", "1/2", "CrashLoopBackOff", "3 (20s ago)", "3m20s", "<none>", "ash", "<none>", "<none>"),
                Tables.cells(Kind.POD, pod, now));
        assertEquals(
                "Terminating",
                Tables.cells(Kind.POD, Metadata.with(pod, "deletionTimestamp", now), now)
                        .get(2));
    }

    @Test
    void an_age_has_two_or_three_significant_digits() {
        JsonObject namespace = Metadata.with(Kind.NAMESPACE.newObject("", "shop"), "creationTimestamp", CREATED);

        Map.of(
                        "-PT5S",
                        "<invalid>",
                        "PT119S",
                        "119s",
                        "PT2M",
                        "2m",
                        "PT179M59S",
                        "179m",
                        "PT3H5M",
                        "3h5m",
                        "PT47H",
                        "47h",
                        "P2DT1H",
                        "2d1h",
                        "P729D",
                        "729d",
                        "P731D",
                        "2y1d")
                .forEach((age, text) -> assertEquals(
                        text,
                        Tables.cells(Kind.NAMESPACE, namespace, CREATED.plus(Duration.parse(age)))
                                .getLast()));
    }
}
