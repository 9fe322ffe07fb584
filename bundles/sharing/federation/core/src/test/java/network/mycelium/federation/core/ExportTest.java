package network.mycelium.federation.core;

import static network.mycelium.federation.core.Samples.A;
import static network.mycelium.federation.core.Samples.B;
import static network.mycelium.federation.core.Samples.half;
import static network.mycelium.federation.core.Samples.side;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What an export shares, under an agreement and in each isolation mode.
class ExportTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            service/shop       | shop.default                   | true
            service/shop       | shop.lab                       | false
            service/shop.lab   | shop.lab                       | true
            service/shop.lab   | shop.default                   | false
            service/lab        | shop.lab                       | false
            namespace/lab      | shop.lab                       | true
            namespace/lab      | lab.default                    | false
            namespace/lab      | shop.my-lab                    | false
            namespace/internal | shop.default.svc.acme.internal | false
            """)
    void the_mode_permissive_reveals_exactly_its_exports(String export, String service, boolean isRevealed) {
        var isolation = new Isolation(Isolation.Mode.PERMISSIVE, List.of(Export.parse(export)));

        assertThat(isolation.reveals(service)).isEqualTo(isRevealed);
    }

    @ParameterizedTest
    @CsvSource({"STRICT, service/shop", "CONTROLLED, service/shop", "PERMISSIVE, cid/" + Samples.CID})
    void no_other_mode_has_exports_and_content_requires_an_agreement(Isolation.Mode mode, String export) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Isolation(mode, List.of(Export.parse(export))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            BLOCKED        | ``          | namespace service cid
            DISCOVERY      | service     | namespace cid
            SERVICE_ACCESS | service     | namespace cid
            DATA_SHARING   | service cid | namespace
            FULL_BRIDGE    | service cid | ``
            """)
    void an_export_of_either_network_above_the_level_is_withheld(Level level, String imported, String withheld) {
        var grant = new Grant(
                half(side(A, level, "namespace/lab"), B),
                half(side(B, Level.MIGRATION, "service/shop", "cid/" + Samples.CID), A));

        assertThat(kinds(grant.imports())).isEqualTo(imported);
        assertThat(kinds(grant.withheld())).isEqualTo(withheld);
    }

    private static String kinds(List<Export> exports) {
        return exports.stream()
                .map(export -> export.toString().split("/", 2)[0])
                .collect(Collectors.joining(" "));
    }

    @Test
    void two_spellings_of_a_service_are_one_export() {
        assertThat(side(A, Level.DISCOVERY, "service/shop", "service/shop.default")
                        .exports())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"namespace/a.b", "namespace/*", "service/-a", "service/a.", "service/a\n", "cid/shop"})
    void a_name_that_is_not_of_its_kind_is_refused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Export.parse(text));
    }
}
