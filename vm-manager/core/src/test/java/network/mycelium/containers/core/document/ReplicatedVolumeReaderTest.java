package network.mycelium.containers.core.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Mirroring;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicatedVolumeReaderTest {
    private static Deployment read(String volume, String more) {
        return Document.parse("{'name': 'db', 'image': 'a', 'volumes': [{'source': 'data', 'target': '/data', %s}] %s}"
                        .formatted(volume, more)
                        .replace('\'', '"'))
                .deployment();
    }

    @Test
    void it_makes_a_singleton_with_three_copies_or_one_on_each_node() {
        Deployment deployment = read("'kind': 'replicated', 'readOnly': true", "");
        assertThat(deployment.singleton()).isTrue();
        assertThat(deployment.hasLocalVolume()).isFalse();
        Mirroring usual = deployment.volumes().getFirst().mirroring().orElseThrow();
        assertThat(List.of(usual.expected(1), usual.expected(2), usual.expected(9)))
                .containsExactly(1, 2, 3);
        assertThat(new Mirroring(1, 3, 1).expected(1)).isEqualTo(3);
    }

    @Test
    void stateful_replicas_are_fenced_and_a_sidecar_mounts_the_same_volume() {
        Deployment deployment = read(
                "'kind': 'replicated', 'sizeGiB': 5",
                ", 'stateful': true, 'replicas': 3, 'sidecars': [{'name': 's', 'image': 'a',"
                        + " 'volumes': [{'kind': 'replicated', 'source': 'data', 'target': '/in'}]}]");
        assertThat(deployment.singleton()).isTrue();
        assertThat(deployment.volumes())
                .singleElement()
                .matches(one -> one.mirroring().orElseThrow().sizeGiB() == 5);
    }

    @Test
    void the_text_that_identifies_the_containers_of_other_kinds_is_unchanged() {
        assertThat(read("'kind': 'local'", "").volumes().getFirst())
                .hasToString(
                        "Volume[kind=LOCAL, source=data, target=/data, readOnly=false, encrypted=false, shared=false]");
    }

    private static Deployment machine(String fields) {
        return Document.parse("{'name': 'a', 'image': 'a', 'machine': {%s}}"
                        .formatted(fields)
                        .replace('\'', '"'))
                .deployment();
    }

    @Test
    void each_disk_of_a_replicated_vm_is_a_volume() {
        Deployment vm = machine(
                "'diskGiB': 4, 'firmware': 'uefi', 'dataDisks': [{'name': 'b', 'sizeGiB': 2}], 'replicated': {'copies': 2}");
        assertThat(vm.volumes())
                .extracting(one ->
                        one.source() + " " + one.mirroring().orElseThrow().sizeGiB() + " "
                                + one.mirroring().orElseThrow().copies())
                .containsExactly("vm.disk 4 2", "vm.disk.b 2 2", "vm.uefi 1 2");
        assertThatThrownBy(() -> machine("'replicated': {}")).hasMessageContaining("requires a size");
        assertThatThrownBy(() -> machine("'diskGiB': 1, 'ramBackup': true, 'replicated': {}"))
                .hasMessageContaining("only one");
        assertThatThrownBy(
                        () -> read("'kind': 'local'}, {'kind': 'replicated', 'source': 'vm.disk', 'target': '/b'", ""))
                .hasMessageContaining("disks of VMs");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'sizeGiB': 5                                      | ""                             | sizeGiB
            'kind': 'network', 'copies': 2                    | ""                             | copies
            'kind': 'replicated', 'sizeGiB': 0                | ""                             | sizeGiB
            'kind': 'replicated', 'sizeGiB': 1025             | ""                             | sizeGiB
            'kind': 'replicated', 'copies': 0                 | ""                             | copies
            'kind': 'replicated', 'copies': 6                 | ""                             | copies
            'kind': 'replicated', 'copies': 1, 'minCopies': 2 | ""                             | minCopies
            'kind': 'replicated', 'shared': true              | ""                             | shared
            'kind': 'replicated'                              | , 'replicas': 2                | stateful
            'kind': 'replicated'                              | , 'job': {}                    | a job cannot
            'kind': 'replicated'                              | , 'placement': {'grant': 'r1'} | grant
            'kind': 'replicated'}, {'source': 'data', 'target': '/b' | ""                      | differ in kind
            """)
    void what_cannot_work_is_refused(String volume, String more, String error) {
        assertThatThrownBy(() -> read(volume, more)).hasMessageContaining(error);
    }
}
