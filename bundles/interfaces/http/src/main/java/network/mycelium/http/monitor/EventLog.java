package network.mycelium.http.monitor;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mycelium.node.command.Json;
import network.mycelium.node.event.NodeEvent;
import network.mycelium.node.event.NodeEventListener;
import org.osgi.service.component.annotations.Component;

/// The last events of this node, numbered from 1, for independent readers. It holds at most [#MAX_EVENTS] and
/// [#MAX_CHARS]. Beyond that it drops the oldest events, and notifies readers that missed them. Thread-safe.
@Component(service = {EventLog.class, NodeEventListener.class})
public final class EventLog implements NodeEventListener {
    private static final Logger LOG = System.getLogger(EventLog.class.getName());
    static final int MAX_EVENTS = 1024;
    static final int MAX_CHARS = 1 << 20;
    /// A longer event is not told, but logged.
    static final int MAX_EVENT_CHARS = 16 << 10;

    private final String start = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long last;
    private int chars;

    /// @param json one line
    record Entry(long number, String kind, String json) {}

    @Override
    public void happened(NodeEvent event) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("time", event.time());
        data.putAll(event.data());
        var json = new Limited(MAX_EVENT_CHARS);
        try {
            Json.write(json, data);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "an event of kind {0} was dropped: {1}", event.kind(), e.getMessage());
            return;
        }
        add(event.kind(), json.toString());
    }

    private synchronized void add(String kind, String json) {
        entries.add(new Entry(++last, kind, json));
        chars += json.length();
        while (entries.size() > MAX_EVENTS || chars > MAX_CHARS) {
            chars -= entries.remove().json().length();
        }
        notifyAll();
    }

    /// Tells these numbers from those of another log.
    String start() {
        return start;
    }

    /// Number of the last event; 0: there was none.
    synchronized long last() {
        return last;
    }

    /// Events that came after one, in their order. If the first of them has a higher number than the next, those
    /// between are gone.
    ///
    /// @param wait how long to wait if there is none
    /// @return empty if none came
    synchronized List<Entry> after(long number, Duration wait) throws InterruptedException {
        long until = System.nanoTime() + wait.toNanos();
        for (long left; number >= last && (left = until - System.nanoTime()) > 0; ) {
            wait(left / 1_000_000, (int) (left % 1_000_000));
        }
        List<Entry> after = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.number() > number) {
                after.add(entry);
            }
        }
        return after;
    }

    /// Takes so many characters and no more.
    private static final class Limited implements Appendable {
        private final StringBuilder text = new StringBuilder();
        private final int limit;

        Limited(int limit) {
            this.limit = limit;
        }

        @Override
        public Appendable append(CharSequence more) throws IOException {
            return append(more, 0, more.length());
        }

        @Override
        public Appendable append(CharSequence more, int from, int to) throws IOException {
            if (to - from > limit - text.length()) {
                throw new IOException("it is longer than %d characters".formatted(limit));
            }
            text.append(more, from, to);
            return this;
        }

        @Override
        public Appendable append(char c) throws IOException {
            return append(String.valueOf(c));
        }

        @Override
        public String toString() {
            return text.toString();
        }
    }
}
