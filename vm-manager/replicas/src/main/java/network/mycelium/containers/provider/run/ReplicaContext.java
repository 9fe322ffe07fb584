package network.mycelium.containers.provider.run;

import java.util.Map;
import java.util.concurrent.Callable;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.driver.TaskContext;

/// Connects a task driver to the reconciler of its replica.
record ReplicaContext(Deployment spec, String document, int replica, DeploymentReconciler reconciler)
        implements TaskContext {
    @Override
    public String deployment() {
        return spec.instance();
    }

    @Override
    public Map<String, String> options() {
        return spec.driver().options();
    }

    @Override
    public <T> T interruptibly(Callable<T> step) throws Exception {
        return reconciler.during(step);
    }

    @Override
    public void statusChanged() {
        reconciler.look();
    }

    @Override
    public void restart() {
        reconciler.restartTask();
    }
}
