package network.mycelium.identity.provider;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.identity.Charters;
import network.mycelium.identity.MemberDecisions;
import network.mycelium.identity.Presence;
import network.mycelium.identity.Quorum;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.Statements;
import network.mycelium.identity.provider.command.NetworkReadiness;
import network.mycelium.identity.provider.compat.PendingUpgrade;
import network.mycelium.identity.provider.health.MembershipMonitor;
import network.mycelium.libp2p.Admission;
import network.mycelium.node.health.HealthCheck;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;

/// Registers the services of a member with the framework.
record OsgiMemberRegistry(BundleContext context) implements MemberRegistry {
    @Override
    public Runnable register(Membership member) {
        List<ServiceRegistration<?>> all = new ArrayList<>();
        var admission = context.registerService(Admission.class, member.proof(), null);
        all.add(context.registerService(Statements.class, member.statements(), null));
        all.add(context.registerService(Charters.class, member.charters(), null));
        all.add(context.registerService(Presence.class, member.presence(), null));
        all.add(context.registerService(Quorum.class, member.quorum(), null));
        all.add(context.registerService(MemberDecisions.class, member.decisions(), null));
        all.add(context.registerService(SealedStatements.class, member.sealed(), null));
        all.add(context.registerService(MembershipMonitor.class, member.status(), null));
        all.add(context.registerService(NetworkReadiness.Loaded.class, new NetworkReadiness.Loaded(), null));
        return () -> {
            all.forEach(ServiceRegistration::unregister);
            member.farewell();
            admission.unregister();
        };
    }

    @Override
    public Runnable register(PendingUpgrade upgrade) {
        String[] types = {Admission.class.getName(), HealthCheck.class.getName(), PendingUpgrade.class.getName()};
        var properties = FrameworkUtil.asDictionary(Map.of("mycelium.network.format", 1));
        return context.registerService(types, upgrade, properties)::unregister;
    }
}
