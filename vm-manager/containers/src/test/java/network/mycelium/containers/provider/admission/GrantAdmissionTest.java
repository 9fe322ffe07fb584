package network.mycelium.containers.provider.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Requests;
import network.mycelium.containers.core.document.Document;
import network.mycelium.node.resources.GrantSource;
import network.mycelium.node.resources.Resource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrantAdmissionTest {
    private Map<Resource, Long> amounts = Map.of(Resource.PROCESSORS, 1000L, Resource.MEMORY, 128L << 20);
    private Optional<GrantSource> market = Optional.of(_ -> new GrantSource.Held("r-1", amounts, Optional.empty()));
    private final GrantAdmission admission = new GrantAdmission(() -> market);

    private Deployment admit(String name, String grant, String more, Deployment... others) {
        String json = "{'name': '%s', 'image': 'nginx', 'placement': {'grant': '%s'}%s}".formatted(name, grant, more);
        Deployment deployment = Document.of(admission.withDefaults(Document.fieldsOf(json.replace('\'', '"'))))
                .deployment();
        admission.check(deployment, () -> Stream.of(others));
        return deployment;
    }

    @Test
    void replicas_without_limits_share_the_grant_and_name_it_by_its_request() {
        Deployment web = admit("web", "g-7", ", 'replicas': 4");
        assertThat(web.placement().grant()).contains("r-1");
        assertThat(web.requests()).isEqualTo(new Requests(32, 0.25));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'resources': {'memoryMiB': 129}                  | it has 128 MiB of memory, and the replicas need 129 MiB
            'resources': {'processors': 0.75}, 'replicas': 2 | it has 1 CPU, and the replicas need 1.5 CPUs
            'resources': {'devices': ['gpu']}                | it has 0 GPUs, and the replicas need 1 GPU
            'resources': {'memoryMiB': 'unlimited'}          | requires a CPU limit and a memory limit
            'resources': {'processors': 0}                   | requires a CPU limit and a memory limit
            'resources': {'requests': {'memoryMiB': 8}}      | reserves both in full
            'machine': {}                                    | a VM cannot run in a grant
            """)
    void what_could_exceed_the_grant_is_refused(String fields, String error) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> admit("web", "r-1", ", " + fields))
                .withMessageContaining(error);
    }

    @Test
    void a_grant_without_memory_holds_no_container() {
        amounts = Map.of(Resource.PROCESSORS, 1000L);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> admit("web", "r-1", ""))
                .withMessageContaining("it has 0 MiB of memory");
    }

    @Test
    void deployments_in_one_grant_count_together_and_an_update_counts_once() {
        Deployment web = admit("web", "r-1", "");
        assertThat(admit("web", "r-1", "", web).requests()).isEqualTo(web.requests());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> admit("db", "r-1", "", web))
                .withMessageContaining("too small for db and web");
    }

    @Test
    void without_a_market_a_deployment_can_still_stop_or_leave_its_grant() {
        market = Optional.empty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> admit("web", "r-1", ""))
                .withMessageContaining("the market does not run on this node");
        assertThat(admit("web", "r-1", ", 'replicas': 0").replicas()).isZero();
        assertThat(admit("web", "", "").requests()).isEqualTo(new Requests(256, 0));
    }

    @Test
    void only_a_grant_changes_the_identity_of_a_container() {
        Deployment stored = Document.parse("{\"name\": \"web\", \"image\": \"nginx\", \"replicas\": 0}")
                .deployment();
        assertThat(admit("web", "", ", 'replicas': 0").container())
                .isEqualTo(stored.container())
                .hasSize(15);
        assertThat(admit("web", "r-1", ", 'replicas': 0").container()).isNotEqualTo(stored.container());
    }
}
