package network.mycelium.containers.provider.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.document.Document;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.node.command.Shown;
import org.junit.jupiter.api.Test;

class RetainedVolumesTest {
    private final RetainedVolumes volumes = new RetainedVolumes(List.of(
            deployment("\"name\": \"db\"", "\"kind\": \"replicated\", \"source\": \"data\""),
            deployment(
                    "\"name\": \"pg-0a1b2\", \"namespace\": \"shop\", \"stateful\": true",
                    "\"kind\": \"replicated\", \"source\": \"data-222222\""),
            deployment(
                    "\"name\": \"web-0a1b2\", \"namespace\": \"shop\"",
                    "\"kind\": \"local\", \"source\": \"files-222222\", \"shared\": true")));

    private static Deployment deployment(String fields, String volume) {
        return Document.parse(
                        "{%s, \"image\": \"a\", \"volumes\": [{%s, \"target\": \"/d\"}]}".formatted(fields, volume))
                .deployment();
    }

    private Object shown(String name, String state) {
        return volumes.shown(VolumeName.parse(name).orElseThrow(), state);
    }

    @Test
    void the_volume_of_a_claim_that_nothing_mounts_is_retained_and_names_the_claim() {
        Shown data = new Shown("retained (claim data)", "retained");
        assertThat(shown("pg-0a1b2.shop.0_data-111111", "current")).isEqualTo(data);
        assertThat(shown("pg-0a1b2.gone.0_data-111111", "in-sync")).isEqualTo(data);
        assertThat(shown("shop.shared.volumes_data-111111", "current")).isEqualTo(data);
        assertThat(shown("pg-0a1b2.shop.0_data-111111", "stale")).isEqualTo("stale");
        assertThat(shown("db_old", "current")).isEqualTo("retained");
    }

    @Test
    void a_volume_that_is_mounted_or_only_undeployed_keeps_its_state() {
        for (String name : List.of(
                "db_data",
                "pg-0a1b2.shop.7_data-222222",
                "shop.shared.volumes_files-222222",
                "notes_data",
                "shop.shared.volumes_data-20261230-064611",
                "notes_data-202612")) {
            assertThat(shown(name, "current")).as(name).isEqualTo("current");
        }
    }
}
