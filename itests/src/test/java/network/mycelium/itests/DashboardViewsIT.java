package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The dashboard views in the distribution's bundles agree with the declarations of the commands that they run.
@Tag("web")
class DashboardViewsIT {
    private final Map<String, Command> commands = new HashMap<>();

    @Test
    void each_view_is_in_its_bundle_and_runs_only_commands_that_http_offers() throws Exception {
        List<String> components = new ArrayList<>();
        try (BundledCommands bundled = BundledCommands.read()) {
            bundled.lists()
                    .forEach(list ->
                            list.commands().forEach(one -> commands.put(list.scope() + " " + one.name(), one)));
            for (Path file : bundled.jars()) {
                try (var jar = new JarFile(file.toFile())) {
                    JarEntry entry = jar.getJarEntry("OSGI-INF/dashboard.json");
                    if (entry != null) {
                        components.add(BundledCommands.component(jar));
                        try (InputStream in = jar.getInputStream(entry)) {
                            check(new JSONObject(new String(in.readAllBytes(), StandardCharsets.UTF_8)), false);
                        }
                    }
                }
            }
        }
        assertThat(components)
                .contains(
                        "containers",
                        "ram",
                        "ipfs",
                        "bft",
                        "spores",
                        "trust",
                        "jobs",
                        "wasm",
                        "telemetry",
                        "kubernetes");
    }

    private void check(Object value, boolean isPolled) {
        if (value instanceof JSONArray list) {
            list.forEach(item -> check(item, isPolled));
        } else if (value instanceof JSONObject object) {
            if (object.has("command")) {
                checkCall(object, isPolled);
            }
            object.keySet().forEach(key -> check(object.get(key), isPolled || key.equals("source")));
        }
    }

    private void checkCall(JSONObject call, boolean isPolled) {
        JSONArray words = call.getJSONArray("command");
        String name = words.getString(0) + " " + words.getString(1);
        Command command = commands.get(name);
        assertThat(command).as(name).isNotNull();
        assertThat(command.local()).as("%s is local", name).isFalse();
        if (isPolled) {
            assertThat(command.access()).as(name).isLessThanOrEqualTo(Access.READ_ONLY);
        }
        for (String option : call.optJSONObject("options", new JSONObject()).keySet()) {
            boolean isFlag = call.getJSONObject("options").get(option).equals("true")
                    && command.flags().contains("--" + option);
            assertThat(isFlag ? command.flags() : command.valued()).as(name).contains("--" + option);
        }
    }
}
