package network.mycelium.component.director.member;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.component.Directive.Resources;
import network.mycelium.support.host.HostProbe;

/// The machine that this node runs on.
public final class Machine {
    private static final int THOUSANDTHS = 1000;
    /// Of its memory, a machine with less than this part available is pressed, until it has twice as much.
    private static final int PRESSED_PART = 16;

    private static final Pattern DEVICE = Pattern.compile("([a-z0-9][a-z0-9._-]{0,62})=([0-9]{1,4})");

    private final int gpus = gpus();
    private boolean pressed;

    public static Resources resources() {
        return new Resources(memory().total() >> 20, HostProbe.cpus());
    }

    /// What it has for instances now. One thread at a time.
    ///
    /// @param percent of its memory; 0: it takes no instances
    /// @param devices what it cannot find by itself, each `KIND=COUNT`; anything else is left out
    public Offer offer(int percent, String... devices) {
        if (percent <= 0) {
            return Offer.NONE;
        }
        Resources has = resources();
        long available = memory().available() >> 20;
        pressed = available < has.memoryMiB() / PRESSED_PART * (pressed ? 2 : 1);
        Map<String, Integer> all = new HashMap<>(Map.of("gpu", gpus));
        for (String device : devices) {
            Matcher one = DEVICE.matcher(device);
            if (one.matches()) {
                all.put(one.group(1), Integer.parseInt(one.group(2)));
            }
        }
        all.values().removeIf(count -> count == 0);
        return new Offer(has.memoryMiB() * Math.min(percent, 100) / 100, has.processors() * THOUSANDTHS, all, pressed);
    }

    private static int gpus() {
        try {
            return HostProbe.LOCAL.gpuCards();
        } catch (IOException e) {
            System.getLogger(Machine.class.getName()).log(Level.DEBUG, "the host does not show its GPUs: {0}", e);
            return 0;
        }
    }

    private static HostProbe.Memory memory() {
        try {
            return HostProbe.LOCAL.memory();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
