package network.mycelium.component.director.statement;

import java.util.ArrayList;
import java.util.List;
import network.mycelium.component.Directive;
import network.mycelium.component.Lifecycle;
import network.mycelium.component.UpdateOrder;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The fields of a directive's [Lifecycle]. An instance collects them while one directive is read.
final class LifecycleCodec {
    static final int ORDER = 17;
    static final int CHECK = 18;
    static final int GRACE = 19;

    private static final int MAX_CHECKS = 8;
    private static final int MAX_GRACE = 24 * 3600;

    private final List<String> checks = new ArrayList<>();
    private long order;
    private long grace;

    /// The default writes nothing, so such a directive has the bytes that earlier releases give it.
    static void write(Lifecycle lifecycle, ProtoWriter out) {
        if (lifecycle.order() != UpdateOrder.AUTOMATIC) {
            out.varint(ORDER, lifecycle.order() == UpdateOrder.STOP_FIRST ? 1 : 2);
        }
        lifecycle.checks().forEach(check -> out.text(CHECK, check));
        if (!lifecycle.checks().isEmpty()) {
            out.varint(GRACE, lifecycle.graceSeconds());
        }
    }

    void read(int field, ProtoReader in) {
        switch (field) {
            case ORDER -> order = in.varint();
            case CHECK -> checks.add(in.utf8());
            default -> grace = in.varint();
        }
    }

    Lifecycle lifecycle() {
        if (order < 0 || order > 2) {
            throw new IllegalArgumentException("The update order %d is not known here".formatted(order));
        }
        if (checks.isEmpty() && grace != 0) {
            throw new IllegalArgumentException("A grace period requires a check");
        }
        var read = new Lifecycle(UpdateOrder.values()[(int) order], checks, Math.clamp(grace, -1, MAX_GRACE + 1));
        return checks.isEmpty() ? read.unchecked() : read;
    }

    static void check(Directive directive) {
        Lifecycle lifecycle = directive.lifecycle();
        if (!directive.instance().isEmpty() && !lifecycle.equals(Lifecycle.DEFAULT)) {
            throw new IllegalArgumentException("An update order and checks apply to a component, not to an instance");
        }
        if (lifecycle.checks().size() > MAX_CHECKS
                || lifecycle.graceSeconds() < 0
                || lifecycle.graceSeconds() > MAX_GRACE) {
            throw new IllegalArgumentException(
                    "A directive has at most %d checks, with a grace period of at most a day".formatted(MAX_CHECKS));
        }
        lifecycle.checks().forEach(Check::parse);
    }
}
