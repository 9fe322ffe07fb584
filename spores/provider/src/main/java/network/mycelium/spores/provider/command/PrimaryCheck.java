package network.mycelium.spores.provider.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.spores.CoordinationException;
import network.mycelium.spores.provider.client.GroupAdmin;
import network.mycelium.spores.provider.client.GroupAdmin.GroupState;
import network.mycelium.spores.provider.raft.Peers;
import network.mycelium.spores.provider.raft.PrimaryGroup;
import network.mycelium.spores.provider.surroundings.MemberReport;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Whether the network has a group that can write, and whether the logs of all its members advance.
@Component
public final class PrimaryCheck implements HealthCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final String REMEDY =
            "check that its members are running and reachable (`spore members`, `network nodes`)";

    private final PrimaryGroup group;
    private final GroupAdmin admin;
    private final NetworkIdentity identity;

    @Activate
    public PrimaryCheck(
            @Reference PrimaryGroup group, @Reference GroupAdmin admin, @Reference NetworkIdentity identity) {
        this.group = group;
        this.admin = admin;
        this.identity = identity;
    }

    @Override
    public String name() {
        return MemberReport.NAME;
    }

    @Override
    public Finding look() {
        int members = group.members().size();
        return new Finding(members == 1 ? "1 member" : "%d members".formatted(members), problems());
    }

    private List<Problem> problems() {
        String why = group.why();
        if (!why.isEmpty()) {
            return List.of(new Problem(why, REMEDY));
        }
        try {
            return problems(admin.state(TIMEOUT.plus(admin.leaseTime())));
        } catch (CoordinationException e) {
            return List.of(new Problem(e.getMessage(), REMEDY));
        }
    }

    List<Problem> problems(GroupState state) {
        List<Problem> problems = new ArrayList<>();
        for (String member : Stream.concat(state.voters().stream(), state.learners().stream())
                .toList()) {
            MemberHealth health = MemberHealth.of(state, member);
            if (!health.problem.isEmpty()) {
                String node =
                        identity.member(Peers.peer(member)).map(Member::name).orElse(Peers.node(member));
                problems.add(new Problem("the member %s %s".formatted(node, health.problem), health.remedy));
            }
        }
        return problems;
    }
}
