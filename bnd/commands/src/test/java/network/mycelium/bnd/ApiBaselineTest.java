package network.mycelium.bnd;

import static org.assertj.core.api.Assertions.assertThat;

import aQute.bnd.osgi.Builder;
import aQute.bnd.osgi.Jar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiBaselineTest {
    private static final String RELEASED = "static void tune() {}";
    private static final String EXTENDED = RELEASED + " static void mute() {}";

    @TempDir
    Path module;

    /// @return bnd's errors
    private List<String> build(String members, String packageVersion, String output) throws Exception {
        Path source = Files.writeString(
                module.resolve("Tuner.java"), "package tuner; public interface Tuner { %s }".formatted(members));
        Path classes = Files.createTempDirectory(module, "classes");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", classes.toString(), source.toString()))
                .isZero();
        try (var builder = new Builder()) {
            builder.setBase(module.toFile());
            builder.setProperty("Bundle-SymbolicName", "tuner.api");
            builder.setProperty("Bundle-Version", "1.0.0");
            builder.setProperty("-exportcontents", "tuner;version=" + packageVersion);
            builder.addBasicPlugin(new ApiBaseline());
            builder.setJar(new Jar("api", classes.toFile()));
            builder.build().write(module.resolve(output).toFile());
            return List.copyOf(builder.getErrors());
        }
    }

    private List<String> afterRelease(String members, String packageVersion) throws Exception {
        assertThat(build(RELEASED, "1.0.0", "baseline.jar"))
                .as("the first release has no baseline")
                .isEmpty();
        return build(members, packageVersion, "next.jar");
    }

    @Test
    void an_unchanged_api_keeps_its_version() throws Exception {
        assertThat(afterRelease(RELEASED, "1.0.0")).isEmpty();
    }

    @Test
    void an_addition_under_the_same_version_is_refused_with_the_version_to_write() throws Exception {
        assertThat(afterRelease(EXTENDED, "1.0.0"))
                .containsExactly("Package tuner has changed since release 1.0.0 (added mute()), but its version is "
                        + "1.0.0. Write @Version(\"1.1.0\") in src/main/java/tuner/package-info.java.");
        assertThat(build(EXTENDED, "1.1.0", "next.jar")).isEmpty();
    }

    @Test
    void a_removal_needs_a_major_version() throws Exception {
        assertThat(afterRelease("", "1.1.0")).singleElement().asString().contains("removed tune()", "\"2.0.0\"");
        assertThat(build("", "2.0.0", "next.jar")).isEmpty();
    }

    @Test
    void a_damaged_baseline_fails_the_build() throws Exception {
        Files.writeString(module.resolve("baseline.jar"), "not a jar");

        assertThat(build(RELEASED, "1.0.0", "next.jar"))
                .singleElement()
                .asString()
                .contains("Cannot read the last release", "baseline.jar");
    }
}
