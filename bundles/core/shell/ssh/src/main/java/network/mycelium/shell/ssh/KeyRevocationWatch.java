package network.mycelium.shell.ssh;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;

/// Closes a connection whose key was removed from `authorized_keys`, has expired, or has other rights than at login.
record KeyRevocationWatch(AuthorizedKeys keys) implements SessionListener {
    private static final Logger LOG = System.getLogger(KeyRevocationWatch.class.getName());
    private static final Duration PERIOD = Duration.ofSeconds(2);
    /// An editor may leave the file empty for a moment.
    private static final int MISSES = 2;

    @Override
    public void sessionEvent(Session session, Event event) {
        if (event == Event.Authenticated) {
            Thread.ofVirtual().name("ssh-key-watch").start(() -> watch(session));
        }
    }

    private void watch(Session session) {
        var closed = new CountDownLatch(1);
        session.addCloseFutureListener(future -> closed.countDown());
        try {
            for (int misses = 0; misses < MISSES; misses = keys.isStillValid(session) ? 0 : misses + 1) {
                if (closed.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            LOG.log(
                    Level.INFO,
                    "the SSH connection from {0} is closed: its key is no longer authorized as at login",
                    session.getRemoteAddress());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        session.close(true);
    }
}
