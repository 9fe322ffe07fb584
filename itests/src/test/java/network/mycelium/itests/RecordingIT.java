package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/// What `scripts/record` draws of a terminal.
@Tag("docs")
class RecordingIT {
    @TempDir
    Path temp;

    private int record(Path picture, String script) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        ForeignPeers.checkout().resolve("scripts/record").toString(),
                        picture.toString(),
                        "bash",
                        "-c",
                        script)
                .redirectErrorStream(true)
                .redirectOutput(temp.resolve("output").toFile())
                .start();
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        return process.exitValue();
    }

    @Test
    void a_picture_has_each_line_as_text_and_needs_nothing_else() throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v python3").start().waitFor() == 0, "python3 is missing");
        Path picture = temp.resolve("recording.svg");
        int exit = record(
                picture,
                "printf '\\033[36m$ mycelium up\\033[0m\\n<b>ready</b> & well\\n'; [ -t 1 ] && echo a terminal; seq 100");
        assertThat(exit).as(Files.readString(temp.resolve("output"))).isZero();
        Document drawn =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(picture.toFile());
        assertThat(drawn.getDocumentElement().getTextContent())
                .contains("$ mycelium up", "<b>ready</b> & well", "a terminal", "100")
                .doesNotContain("\u001b", "url(", "@import");
        assertThat(drawn.getElementsByTagName("text").getLength()).isEqualTo(103);
        assertThat(drawn.getElementsByTagName("script").getLength()).isZero();

        Path failed = temp.resolve("failed.svg");
        assertThat(record(failed, "echo no; exit 3")).isNotZero();
        assertThat(failed).doesNotExist();
    }
}
