package network.mycelium.component.provider.command;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.component.Plan;

/// A plan in one sentence, before and after it has run.
final class PlanText {
    private PlanText() {}

    static String sentence(Plan plan) {
        if (plan.changesNoBundle()) {
            return "Plan for " + plan.component() + ": no bundle changes.";
        }
        List<String> parts = new ArrayList<>();
        parts.add("fetch " + plan.fetch().size() + " (" + plan.fetchBytes() + " bytes)");
        parts.add("install " + plan.install().size());
        parts.add("remove " + plan.stop().size());
        parts.add("restart " + (plan.restart().isEmpty() ? "none" : String.join(", ", plan.restart())));
        return "Plan for " + plan.component() + ": " + String.join(", ", parts) + ".";
    }

    static String done(Plan plan) {
        String what = plan.component() + (plan.version().isEmpty() ? "" : " " + plan.version());
        return switch (plan.change().kind()) {
            case LOAD -> what + " is loaded.";
            case UNLOAD -> what + " is unloaded.";
            case UPDATE -> {
                if (!plan.changesNoBundle()) {
                    yield what + " runs now.";
                }
                yield plan.warnings().isEmpty() ? what + " is the newest." : what + " is unchanged.";
            }
            case ROLLBACK -> what + " runs again.";
        };
    }
}
