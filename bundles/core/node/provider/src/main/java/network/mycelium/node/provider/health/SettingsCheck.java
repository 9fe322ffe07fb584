package network.mycelium.node.provider.health;

import java.io.IOException;
import java.util.List;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.node.provider.settings.SettingProblem;
import network.mycelium.node.provider.settings.Settings;

/// Whether the files of settings are right.
public final class SettingsCheck implements HealthCheck {
    private final Settings settings;

    public SettingsCheck(Settings settings) {
        this.settings = settings;
    }

    @Override
    public String name() {
        return "settings";
    }

    @Override
    public Finding look() throws IOException {
        List<String> ignored = settings.ignored();
        return new Finding(
                settings.all().size() + " files hold"
                        + (ignored.isEmpty() ? "" : "; not read as settings: " + String.join(", ", ignored)),
                settings.problems().stream().map(SettingsCheck::problem).toList());
    }

    private static Problem problem(SettingProblem wrong) {
        return new Problem(
                wrong.text(), "correct or remove that; `node config " + wrong.pid() + "` shows what is allowed");
    }
}
