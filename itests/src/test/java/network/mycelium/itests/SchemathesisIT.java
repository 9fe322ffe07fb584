package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mycelium.testkit.NodeProcess;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What schemathesis makes up from the API's own description: the node answers as it is described, whatever comes.
@Tag("web")
class SchemathesisIT {
    private static final int EXAMPLES = 15;

    @TempDir
    Path temp;

    @Test
    void the_node_answers_as_it_is_described() throws Exception {
        Path python = ForeignPeers.schemathesis();
        Path home = temp.resolve("home");
        Files.createDirectories(home.resolve("config"));
        Files.writeString(home.resolve("config/network.mycelium.http.conf"), "port = 0\n");
        try (var node = NodeProcess.start(home)) {
            node.send("component", "load", "http").ok();
            // Others could stop the node, and what only reads says most of what there is.
            String token = new JSONObject(node.send("http", "token", "new", "reader", "--json")
                            .ok()
                            .out())
                    .getString("token");
            String port = Files.readString(home.resolve("run/http-port"));
            List<String> command = new ArrayList<>(List.of("python3", "-m", "schemathesis.cli", "run"));
            command.add("http://127.0.0.1:%s/api/v1/openapi.json".formatted(port));
            command.addAll(List.of("--header", "Authorization: Bearer " + token));
            command.addAll(List.of("--max-examples", Integer.toString(EXAMPLES), "--checks", "all"));
            // What a word must be is said by the command's usage, for people, not by its schema. After ten wrong tokens
            // the
            // answer is 429, not 401; and what is no reading takes more access before its method is looked at.
            String left = "positive_data_acceptance,ignored_auth,unsupported_method";
            command.addAll(List.of("--exclude-checks", left));
            command.addAll(List.of("--seed", "1", "--no-color", "--exclude-path", "/events"));
            Path output = temp.resolve("output");
            var builder = new ProcessBuilder(command)
                    .directory(temp.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().put("PYTHONPATH", python.toString());
            Process process = builder.start();
            try {
                assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
                assertThat(process.exitValue()).as(Files.readString(output)).isZero();
            } finally {
                process.destroyForcibly();
            }
        }
    }
}
