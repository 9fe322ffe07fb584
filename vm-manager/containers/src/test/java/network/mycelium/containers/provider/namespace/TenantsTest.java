package network.mycelium.containers.provider.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.deploy.DeploymentDirectives;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.Fakes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TenantsTest {
    private final List<Directive> directives = new ArrayList<>();
    private final List<Statement> known = new ArrayList<>();
    private final Director director =
            Fakes.of(Director.class, Map.of("directives", _ -> directives, "nodes", _ -> List.of()));
    private final Tenants tenants = new Tenants(
            Fakes.of(
                    Statements.class,
                    Map.of(
                            "of",
                            _ -> known,
                            "find",
                            given -> known.stream()
                                    .filter(one -> one.key().equals(given.get(1)))
                                    .findFirst())),
            director);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # x-tenant | statement | its time | confined | awaited | next x-tenant
                       | none      |          | false    | false   |
            20         | none      |          | true     | true    | 20
            20         | set       | 10       | true     | false   | 10
            20         | set       | 20       | true     | false   | 20
                       | set       | 20       | true     | false   | 20
            20         | removal   | 10       | true     | true    | 20
            20         | removal   | 30       | false    | false   |
            """)
    void a_tenant_is_never_taken_for_an_ordinary_namespace_whatever_arrives_first(
            Long mark, String statement, Long time, boolean isConfined, boolean isAwaited, Long next) {
        var directing = new DeploymentDirectives(ServiceAddresses.of("10.96.0.0/16"), director);
        Document document = directing.changed(Map.of("name", "web", "namespace", "shop", "image", "a"), true);
        directives.add(directing.directive(document.with(Document.TENANT, mark)));
        if (time != null) {
            byte[] body = statement.equals("set") ? Quota.UNLIMITED.toBytes() : new byte[0];
            known.add(new Statement(
                    Tenants.KIND, "shop", 1, Instant.ofEpochMilli(time), Statement.NEVER, body, List.of()));
        }

        assertThat(tenants.quota("shop").isPresent()).isEqualTo(isConfined);
        assertThat(tenants.all().containsKey("shop")).isEqualTo(isConfined);
        assertThat(tenants.isAwaited("shop")).isEqualTo(isAwaited);
        assertThat(tenants.awaited().contains("shop")).isEqualTo(isAwaited);
        assertThat(tenants.since("shop").stream().boxed().findFirst()).isEqualTo(Optional.ofNullable(next));
        assertThat(tenants.quota("other")).isEmpty();
    }
}
