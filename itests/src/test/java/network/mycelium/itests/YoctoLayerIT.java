package network.mycelium.itests;

import static network.mycelium.itests.InstalledDistribution.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import network.mycelium.itests.InstalledDistribution.Result;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The Yocto layer, as `mycelium dist` writes it beside a small stand-in for the archive. No image is built.
@Tag("edge")
class YoctoLayerIT {
    private static final String NAME = "mycelium-1.2.3-linux-aarch64";

    private final Path checkout = ForeignPeers.checkout();

    @TempDir
    Path temp;

    private Path programs;
    private Path layer;

    @BeforeEach
    void write() throws Exception {
        Map<String, String> environment = System.getenv();
        String cache = environment.getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        programs =
                Path.of(environment.getOrDefault("MYCELIUM_TEST_PROGRAMS", cache + "/mycelium/programs"), "yocto/bin");
        assumeTrue(
                Files.exists(programs.resolve("oelint-adv")), "oelint-adv is missing: run scripts/test-needs --edge");

        Path units = Files.createDirectories(temp.resolve(NAME + "/share/systemd"));
        Files.copy(checkout.resolve("scripts/packages/mycelium.service"), units.resolve("mycelium.service"));
        execute(Map.of(), "cp", checkout.resolve("mycelium"), checkout.resolve("LICENSE"), temp.resolve(NAME))
                .ok();
        execute(Map.of(), "tar", "-czf", temp.resolve(NAME + ".tgz"), "-C", temp, NAME)
                .ok();
        var variables = Map.of(
                "checkout",
                checkout.toString(),
                "parts",
                checkout + "/scripts/packages",
                "target",
                temp.toString(),
                "version",
                "1.2.3");
        execute(variables, "bash", "-ec", "tell() { :; }; . \"$parts/yocto\"").ok();
        layer = temp.resolve("meta-mycelium");
    }

    private Result bitbake(String arch) throws Exception {
        Path script = checkout.resolve("itests/src/test/resources/yocto/parse.py");
        return execute(Map.of(), programs.resolve("python"), script, layer, arch, temp.resolve("work"));
    }

    @Test
    void oelint_finds_nothing() throws Exception {
        Result result = execute(
                Map.of(),
                programs.resolve("oelint-adv"),
                "--quiet",
                "--jobs=1",
                layer.resolve("conf/layer.conf"),
                layer.resolve("recipes-mycelium/mycelium/mycelium_1.2.3.bb"));

        assertThat(result.ok().output()).isEmpty();
    }

    @Test
    void bitbake_parses_it_and_installs_the_archive_with_a_user_and_a_service() throws Exception {
        String md5 = execute(Map.of(), "md5sum", checkout.resolve("LICENSE"))
                .output()
                .substring(0, 32);

        assertThat(bitbake("aarch64").ok().output())
                .contains("file://LICENSE;md5=" + md5, "= mycelium.service", "--home-dir /var/lib/mycelium");
        Path image = temp.resolve("work/image/usr");
        assertThat(image.resolve("bin/mycelium")).isSymbolicLink().isExecutable();
        assertThat(image.resolve("lib/systemd/system/mycelium.service"))
                .content()
                .contains("User=mycelium");
    }

    @Test
    void bitbake_refuses_a_changed_archive() throws Exception {
        Files.write(temp.resolve(NAME + ".tgz"), new byte[512], StandardOpenOption.APPEND);

        Result result = bitbake("aarch64");

        assertThat(result.exit()).isNotZero();
        assertThat(result.output()).as("it turns to the published archive").contains("NetworkAccess");
        assertThat(temp.resolve("work/image")).doesNotExist();
    }
}
