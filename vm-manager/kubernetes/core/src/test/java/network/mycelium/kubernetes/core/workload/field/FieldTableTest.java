package network.mycelium.kubernetes.core.workload.field;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import network.mycelium.kubernetes.core.object.FieldError;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import org.junit.jupiter.api.Test;

class FieldTableTest {
    private static final String START = "## Fields\n";

    private static Findings review(Kind kind, String json) {
        var findings = new Findings();
        FieldTable.review(kind, JsonObject.parse(json), findings);
        return findings;
    }

    @Test
    void each_field_is_accepted_warned_of_or_refused_with_its_path() {
        Findings findings = review(Kind.CRON_JOB, """
                {"metadata": {"name": "a"}, "spec": {"concurrencyPolicy": "Forbid", "jobTemplate": {"spec": {"template": {"spec": {
                  "hostPID": false, "hostNetwork": true, "dnsPolicy": "None", "securityContext": {},
                  "volumes": [{"name": "a", "emptyDir": {}}, {"name": "b", "nfs": {"server": "x"}}],
                  "containers": [{"name": "a"}, {"name": "b", "securityContext": {"privileged": true},
                                 "resources": {"limits": {"example.com/gpu": "1"}}}]}}}}}}""");

        String pod = "spec.jobTemplate.spec.template.spec.";
        assertThat(findings.refusals())
                .extracting(FieldError::field)
                .containsExactlyInAnyOrder(
                        pod + "hostNetwork",
                        pod + "volumes[1].nfs",
                        pod + "containers[1].securityContext.privileged",
                        pod + "containers[1].resources.limits.example.com/gpu");
        assertThat(findings.warnings())
                .containsExactly(pod + "dnsPolicy: ignored by Mycelium. The node resolves all names.");
    }

    @Test
    void no_field_of_security_or_storage_is_ignored() {
        List<String> ignored = FieldTable.sections().entrySet().stream()
                .flatMap(section -> section.getValue().stream()
                        .filter(row -> row.treatment().equals("ignored"))
                        .map(row -> section.getKey() + " " + row.path()))
                .filter(field ->
                        field.matches("(?i).*(security|volume|NetworkPolicy|Quota| host|runtimeClass|SourceRanges).*"))
                .toList();

        // Both are upper limits, in whose place another one applies.
        assertThat(ignored).containsExactly("Volume emptyDir.sizeLimit", "PersistentVolumeClaim spec.resources.limits");
    }

    /// `-Dapi.record=true` writes the page.
    @Test
    void the_manual_shows_the_table() throws IOException {
        Path checkout = Path.of("").toAbsolutePath();
        while (!Files.exists(checkout.resolve("CONTRIBUTING.md"))) {
            checkout = checkout.getParent();
        }
        Path page = checkout.resolve("docs/kubernetes-fields.md");
        String text = Files.readString(page);
        String expected = text.substring(0, text.indexOf(START)) + START + tables();
        if (Boolean.getBoolean("api.record")) {
            Files.writeString(page, expected);
        }

        assertThat(Files.readString(page))
                .as("run this test with -Dapi.record=true")
                .isEqualTo(expected);
    }

    private static String tables() {
        var text = new StringBuilder("""

                An ignored field is stored, and the client prints a warning. A refused one fails the request with 422 and its path.
                **A field that is not listed is refused.** All fields of `metadata`, ConfigMaps, Secrets, Namespaces and Leases are implemented.
                """);
        FieldTable.sections().forEach((name, rows) -> {
            text.append("\n### %s\n\n| field | treatment | note |\n|---|---|---|\n".formatted(name));
            rows.forEach(row -> text.append("| `%s` | %s | %s |\n".formatted(row.path(), treatment(row), row.note())));
        });
        return text.toString();
    }

    private static String treatment(FieldTable.Row row) {
        if (row.treatment().startsWith("=")) {
            String section = row.treatment().substring(1);
            return "see [%s](#%s)"
                    .formatted(section, section.toLowerCase(Locale.ROOT).replace(' ', '-'));
        }
        return row.accepted().isEmpty()
                ? row.treatment()
                : "%s unless `%s`".formatted(row.treatment(), String.join("`, `", row.accepted()));
    }
}
