package network.mycelium.launcher.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import network.mycelium.launcher.TestDistribution;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.Constants;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

@Timeout(120)
class FelixLeaksTest {
    private static final String CLASS = Content.class.getName();

    private Framework framework;

    /// The one class of each bundle, which is never started.
    abstract static class Content implements BundleActivator {}

    @BeforeEach
    void start(@TempDir Path storage) throws Exception {
        framework = ServiceLoader.load(FrameworkFactory.class)
                .findFirst()
                .orElseThrow()
                .newFramework(
                        Map.of(Constants.FRAMEWORK_STORAGE, storage.toString(), "felix.service.urlhandlers", "false"));
        framework.start();
        FelixLeaks.mend(framework);
    }

    @AfterEach
    void stop() throws Exception {
        framework.stop();
        framework.waitForStop(0);
    }

    private Bundle install(String name) throws Exception {
        byte[] jar = TestDistribution.jar(name, Content.class);
        return framework.getBundleContext().installBundle(name, new ByteArrayInputStream(jar));
    }

    /// A thread has read a class and is about to define it, when this one loads that class.
    ///
    /// @return the task of that thread, which has ended
    private WeakReference<?> overtake(Bundle bundle) throws Exception {
        Thread first = Thread.currentThread();
        var read = new CompletableFuture<Void>();
        var loaded = new CompletableFuture<Void>();
        WeavingHook hold = _ -> {
            if (Thread.currentThread() != first) {
                read.complete(null);
                loaded.join();
            }
        };
        framework.getBundleContext().registerService(WeavingHook.class, hold, null);
        var task = new FutureTask<Class<?>>(() -> bundle.loadClass(CLASS));
        Thread later = Thread.ofPlatform().start(task);
        read.get();
        Class<?> content = bundle.loadClass(CLASS);
        loaded.complete(null);
        later.join();
        assertThat(task.get()).isSameAs(content);
        return new WeakReference<>(task);
    }

    private static boolean isGone(WeakReference<?> reference) {
        System.gc();
        return reference.refersTo(null);
    }

    @Test
    void a_thread_that_was_overtaken_in_loading_a_class_goes_with_the_next_bundle() throws Exception {
        WeakReference<?> task = overtake(install("stays"));
        assertThat(isGone(task))
                .as("Felix lets go by itself: this mending is not needed any more")
                .isFalse();

        install("goes").uninstall();
        await().until(() -> isGone(task));
    }
}
