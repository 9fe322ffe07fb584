package network.mycelium.containers.provider.remote;

import java.util.function.Consumer;
import network.mycelium.node.login.LoginPlace.Screen;

/// The size of a caller's terminal on its way to the program there, which may begin later than that changes.
/// Thread-safe.
public final class Window implements Consumer<Screen> {
    private Consumer<Screen> program;
    private Screen now;

    @Override
    public synchronized void accept(Screen size) {
        now = size;
        if (program != null) {
            program.accept(size);
        }
    }

    /// Tells it of each change from now on, and of one before.
    public synchronized void follow(Consumer<Screen> there) {
        program = there;
        if (now != null) {
            there.accept(now);
        }
    }
}
