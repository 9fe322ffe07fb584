package network.mycelium.component.director;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.component.Director.Running;
import network.mycelium.component.director.member.NodeState;
import network.mycelium.component.director.statement.Texts;

/// What a node says of its components, put together from what each part of it knows.
final class OwnReport {
    private OwnReport() {}

    /// @param running what runs, and what should and does not
    /// @param settings why settings do not hold, by component
    /// @param fences why what must run once does not, by component
    static List<Running> of(List<Running> running, Map<String, List<String>> settings, Map<String, String> fences) {
        List<Running> all = new ArrayList<>();
        for (Running one : running) {
            boolean isSet = !one.problem().isEmpty() || !settings.containsKey(one.component());
            all.add(
                    isSet
                            ? one
                            : new Running(
                                    one.component(),
                                    one.version(),
                                    one.state(),
                                    shown("not set as directed: " + String.join("; ", settings.get(one.component())))));
        }
        fences.forEach((component, why) -> all.add(new Running(component, "", NodeState.MISSING, shown(why))));
        return all;
    }

    private static String shown(String problem) {
        return Texts.reason(problem, NodeState.MAX_REASON);
    }

    /// Whether all of them are active and have no problem.
    static boolean isHealthy(List<Running> running) {
        return running.stream()
                .allMatch(one ->
                        one.state().equals(NodeState.ACTIVE) && one.problem().isEmpty());
    }
}
