package network.mycelium.shell.provider.terminal;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jline.reader.Reference;
import org.jline.reader.Widget;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Terminal;

/// JLine's line reader, with less work. It creates the widgets of common keys at once, and the rest of the 155 when one
/// of them is needed. It does not redraw the line after each character while more input waits.
///
/// Used by one thread, as JLine's own.
public final class QuickLineReader extends LineReaderImpl {
    private static final String CALLBACK = "callback-";

    private BooleanSupplier inputWaits = () -> false;
    private boolean inserted;

    public QuickLineReader(Terminal terminal, String appName, Map<String, Object> variables, DefaultHistory history) {
        super(terminal, appName, variables);
        setHistory(history);
    }

    /// @param inputWaits whether the terminal has unread input; JLine's streams do not report it
    public void setInputWaits(BooleanSupplier inputWaits) {
        this.inputWaits = inputWaits;
    }

    @Override
    public boolean redisplay() {
        boolean skip = inserted && inputWaits.getAsBoolean();
        inserted = false;
        return skip || super.redisplay();
    }

    /// Called by the constructor of the class above: nothing of this object is there yet.
    @Override
    protected Map<String, Widget> builtinWidgets() {
        Map<String, Widget> widgets = new HashMap<>();
        for (Common common : Common.values()) {
            widgets.put(common.widget, new CommonWidget(common));
        }
        return widgets;
    }

    @Override
    protected Widget getWidget(Object binding) {
        if (binding instanceof Reference reference) {
            need(reference.name());
        }
        return super.getWidget(binding);
    }

    @Override
    public void callWidget(String name) {
        need(name.startsWith(".") ? name.substring(1) : name);
        super.callWidget(name);
    }

    /// Callbacks are nobody's but who sets them.
    private void need(String name) {
        if (!widgets.containsKey(name) && !name.startsWith(CALLBACK)) {
            loadAll();
        }
    }

    @Override
    public Map<String, Widget> getWidgets() {
        loadAll();
        return super.getWidgets();
    }

    @Override
    public Map<String, Widget> getBuiltinWidgets() {
        loadAll();
        return super.getBuiltinWidgets();
    }

    private void loadAll() {
        if (builtinWidgets.size() == Common.values().length) {
            Map<String, Widget> all = super.builtinWidgets();
            all.forEach(builtinWidgets::putIfAbsent);
            all.forEach(widgets::putIfAbsent);
        }
    }

    private enum Common {
        SELF_INSERT("self-insert"),
        ACCEPT_LINE("accept-line"),
        BACKWARD_DELETE_CHAR("backward-delete-char"),
        DELETE_CHAR_OR_LIST("delete-char-or-list"),
        EXPAND_OR_COMPLETE("expand-or-complete"),
        UP_LINE_OR_HISTORY("up-line-or-history"),
        DOWN_LINE_OR_HISTORY("down-line-or-history"),
        BACKWARD_CHAR("backward-char"),
        FORWARD_CHAR("forward-char"),
        BEGINNING_OF_LINE("beginning-of-line"),
        END_OF_LINE("end-of-line"),
        BEGIN_PASTE("begin-paste");

        private final String widget;

        Common(String widget) {
            this.widget = widget;
        }
    }

    private final class CommonWidget implements Widget {
        private final Common common;

        CommonWidget(Common common) {
            this.common = common;
        }

        @Override
        public boolean apply() {
            inserted = common == Common.SELF_INSERT;
            return switch (common) {
                case SELF_INSERT -> selfInsert();
                case ACCEPT_LINE -> acceptLine();
                case BACKWARD_DELETE_CHAR -> backwardDeleteChar();
                case DELETE_CHAR_OR_LIST -> deleteCharOrList();
                case EXPAND_OR_COMPLETE -> expandOrComplete();
                case UP_LINE_OR_HISTORY -> upLineOrHistory();
                case DOWN_LINE_OR_HISTORY -> downLineOrHistory();
                case BACKWARD_CHAR -> backwardChar();
                case FORWARD_CHAR -> forwardChar();
                case BEGINNING_OF_LINE -> beginningOfLine();
                case END_OF_LINE -> endOfLine();
                case BEGIN_PASTE -> beginPaste();
            };
        }
    }
}
