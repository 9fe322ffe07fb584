package network.mycelium.containers.driver;

import java.util.Map;
import java.util.concurrent.Callable;
import org.osgi.annotation.versioning.ProviderType;

/// The replica that a [TaskDriver] starts. Thread-safe, and valid until the task is closed.
@ProviderType
public interface TaskContext {
    /// The deployment's name: `NAME` or `NAME.NAMESPACE`.
    String deployment();

    /// The replica's number, from 1.
    int replica();

    /// The deployment's specification, in JSON.
    String document();

    /// The specification's field `driverOptions`.
    Map<String, String> options();

    /// Runs a slow step of [TaskDriver#start] on the calling thread. The step is interrupted if the deployment
    /// changes or the node stops.
    <T> T interruptibly(Callable<T> step) throws Exception;

    /// Makes the node read [Task#status] now. Otherwise it notices a change within a few seconds.
    void statusChanged();

    /// Makes the node close the task and start a new one.
    void restart();
}
