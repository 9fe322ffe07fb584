package network.mycelium.containers.runtime.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mycelium.containers.runtime.Settings;
import network.mycelium.containers.runtime.oci.Confinement.Labels;
import network.mycelium.containers.runtime.spec.Builder;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.Mount;
import network.mycelium.containers.runtime.spec.Security;
import network.mycelium.files.FileTrees;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `SelinuxIT` tries the labels themselves.
class SelinuxTest {
    @TempDir
    Path root;

    private ContainerHost machine;
    private Selinux selinux;
    private Optional<String> denial = Optional.empty();
    private int trials;

    @BeforeEach
    void enable() throws IOException {
        for (String name : List.of("enforce", "context", "status", "booleans/container_use_host_all_caps")) {
            write("sys/fs/selinux/" + name, "1");
        }
        write("etc/selinux/config", "# SELINUXTYPE=mls\nSELINUX=enforcing\nSELINUXTYPE=default\n");
        write("etc/selinux/default/contexts/lxc_contexts", """
                ro_file = "system_u:object_r:container_ro_file_t:s0"
                process = "system_u:system_r:container_t:s0"
                file = "system_u:object_r:container_file_t:s0"
                """);
        machine = ContainerHost.at(
                root.resolve("node/state/containers"), new Settings("runc", root.resolve("run"), 1, 1, 0));
        selinux = new Selinux(new SelinuxPolicy(root), (_, _) -> {
            trials++;
            return denial;
        });
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        return Files.writeString(root.resolve(name), text);
    }

    private Builder spec(String id) {
        return ContainerSpec.of(id, List.of(root), List.of("sh"));
    }

    private Builder mounting(String id, Path source) {
        return spec(id).mounts(List.of(new Mount(source, "/data", false, false)));
    }

    private Optional<Labels> labels(Builder builder) throws Exception {
        ContainerSpec spec = builder.build();
        ContainerPaths place = machine.place(spec.id());
        FileTrees.delete(place.state());
        Folders.secret(place.state());
        selinux.assign(machine, place, spec);
        return place.labels();
    }

    @Test
    void a_container_keeps_a_pair_of_categories_of_its_own() throws Exception {
        Labels web = labels(spec("web")).orElseThrow();

        assertThat(web.process()).matches("system_u:system_r:container_t:s0:c\\d+,c\\d+");
        assertThat(web.file()).isEqualTo(web.process().replace("system_r:container_t", "object_r:container_file_t"));
        assertThat(labels(spec("db")).orElseThrow()).isNotEqualTo(web);
        assertThat(labels(spec("web"))).contains(web);
        assertThat(selinux.warning()).isEmpty();
    }

    @Test
    void only_the_containers_of_one_pod_share_their_categories() throws Exception {
        // These two names have the same hash code.
        Labels first = labels(spec("a").networkNamespace(Path.of("/Aa"))).orElseThrow();
        Labels second = labels(spec("b").networkNamespace(Path.of("/BB"))).orElseThrow();

        assertThat(second).isNotEqualTo(first);
        assertThat(labels(spec("sidecar").networkNamespace(Path.of("/BB")))).contains(second);
    }

    @Test
    void a_host_path_or_the_switch_lifts_the_label_but_the_nodes_files_do_not() throws Exception {
        assertThat(labels(mounting("volume", write("node/state/containers/volumes/a", ""))))
                .isPresent();
        assertThat(labels(mounting("secret", write("run/given/a", "")))).isPresent();
        assertThat(labels(mounting("input", write("node/data/bundles/jobs/a", ""))))
                .isPresent();

        Path host = write("srv/a", "");
        assertThat(labels(mounting("host", host))).isEmpty();
        assertThat(labels(
                        mounting("link", Files.createSymbolicLink(machine.home().resolve("link"), host))))
                .isEmpty();
        assertThat(labels(mounting("key", write("node/state/node.key", "")))).isEmpty();
        assertThat(labels(spec("qemu").mounts(Mount.programs()))).isEmpty();
        assertThat(labels(spec("free").security(new Security(false, false, true, false, Set.of()))))
                .isEmpty();
    }

    @Test
    void a_policy_that_denies_the_trial_is_tried_again_only_after_a_change() throws Exception {
        denial = Optional.of("it writes no output");
        assertThat(labels(spec("a"))).isEmpty();
        assertThat(selinux.warning().orElseThrow())
                .contains("it writes no output", "semodule -i", "cp " + root.resolve("run/mycelium.cil"));
        assertThat(root.resolve("run/mycelium.cil")).content().contains("container_t");

        denial = Optional.empty();
        assertThat(labels(spec("b"))).isEmpty();
        write("sys/fs/selinux/status", "2");
        assertThat(labels(spec("c"))).isPresent();
        assertThat(trials).isEqualTo(2);
        assertThat(selinux.warning()).isEmpty();
    }

    @Test
    void a_policy_that_does_not_define_its_labels_names_what_to_install() throws Exception {
        Files.delete(root.resolve("sys/fs/selinux/context"));

        assertThat(labels(spec("web"))).isEmpty();
        assertThat(selinux.warning().orElseThrow()).contains("install container-selinux");
    }

    @ParameterizedTest
    @CsvSource({
        "plain, true",
        "volume, true",
        "part, true",
        "scratch, true",
        "host, false",
        "again, false",
        "disk, false"
    })
    void a_bind_mount_belongs_to_the_node_only_if_its_origin_does(String name, boolean isOwn) {
        List<String> mounts = List.of(
                "1 0 8:1 / / rw",
                "2 1 8:2 / /mnt rw",
                "3 1 8:1 /moved /my\\040home rw",
                "4 3 7:0 / /my\\040home/volume rw",
                "5 3 7:0 /data /my\\040home/part rw",
                "6 3 8:1 /moved/plain /my\\040home/scratch rw",
                "7 3 8:1 /srv/a /my\\040home/host rw",
                "8 3 8:1 /srv/a /my\\040home/again rw",
                "9 3 8:2 / /my\\040home/disk rw");
        Path home = Path.of("/my home");

        assertThat(MountLabels.isBelow(List.of(home), home.resolve(name), mounts))
                .isEqualTo(isOwn);
    }
}
