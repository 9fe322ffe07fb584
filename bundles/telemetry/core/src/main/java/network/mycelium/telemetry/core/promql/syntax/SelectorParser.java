package network.mycelium.telemetry.core.promql.syntax;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import network.mycelium.telemetry.core.series.LabelFilter;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;

/// Parses the parts of a query that name labels, and the modifiers of a selector.
public final class SelectorParser {
    private final Tokens in;

    public SelectorParser(Tokens in) {
        this.in = in;
    }

    /// The rest of a selector that began at `start`, after its metric's name, which may be empty.
    public Expr.Selector selector(String metric, int start) {
        List<LabelMatcher> matchers = new ArrayList<>();
        if (!metric.isEmpty()) {
            matchers.add(LabelMatcher.equal(Labels.NAME, metric));
        }
        if (in.accept("{")) {
            list("}", () -> matchers.add(matcher()));
        }
        if (!metric.isEmpty()
                && matchers.stream().skip(1).anyMatch(matcher -> matcher.name().equals(Labels.NAME))) {
            throw in.error(start, "The selector names its metric twice");
        }
        LabelFilter filter = filter(matchers, start);
        if (metric.isEmpty() && filter.test(Labels.EMPTY)) {
            throw in.error(start, "A selector needs a metric's name, or a matcher that refuses the empty value");
        }
        return new Expr.Selector(List.copyOf(matchers), Expr.Shift.NONE);
    }

    private LabelMatcher matcher() {
        boolean quoted = in.seesString();
        String name = labelName();
        if (quoted && (in.sees(",") || in.sees("}"))) {
            return LabelMatcher.equal(Labels.NAME, name);
        }
        LabelMatcher.Type type = matcherType();
        int start = in.position();
        String value = in.string();
        var matcher = new LabelMatcher(name, type, value);
        filter(List.of(matcher), start);
        return matcher;
    }

    private LabelMatcher.Type matcherType() {
        if (in.accept("=~")) {
            return LabelMatcher.Type.REGEX;
        } else if (in.accept("!~")) {
            return LabelMatcher.Type.NOT_REGEX;
        } else if (in.accept("!=")) {
            return LabelMatcher.Type.NOT_EQUAL;
        } else if (in.accept("=")) {
            return LabelMatcher.Type.EQUAL;
        }
        throw in.expected("=, !=, =~ or !~");
    }

    /// Compiles matchers, and adds their position to an error.
    private LabelFilter filter(List<LabelMatcher> matchers, int start) {
        try {
            return new LabelFilter(matchers);
        } catch (QueryException e) {
            throw new QueryException(e.kind(), in.where(start) + e.getMessage(), e);
        }
    }

    /// Label names in parentheses.
    public Set<String> labelNames() {
        Set<String> names = new HashSet<>();
        in.expect("(");
        list(")", () -> names.add(labelName()));
        return Set.copyOf(names);
    }

    private String labelName() {
        if (in.seesString()) {
            int start = in.position();
            String name = in.string();
            if (name.isEmpty()) {
                throw in.error(start, "A name must not be empty");
            }
            return name;
        }
        if (!Tokens.isLabelName(in.peekWord())) {
            throw in.expected("a label's name");
        }
        return in.word();
    }

    private void list(String close, Runnable element) {
        while (!in.accept(close)) {
            element.run();
            if (!in.accept(",") && !in.sees(close)) {
                throw in.expected("\",\" or \"" + close + '"');
            }
        }
    }

    /// The modifiers `offset` and `@` in any order, each at most once.
    public Expr.Shift shift() {
        Expr.Shift shift = Expr.Shift.NONE;
        boolean hasOffset = false;
        while (true) {
            if (!hasOffset && in.accept("offset")) {
                hasOffset = true;
                shift = new Expr.Shift(shift.anchor(), shift.time(), sign() * in.duration());
            } else if (shift.anchor() == Expr.Anchor.NONE && in.accept("@")) {
                shift = anchor(shift.offset());
            } else {
                return shift;
            }
        }
    }

    private Expr.Shift anchor(long offset) {
        if (in.sees("start") || in.sees("end")) {
            Expr.Anchor anchor = in.word().equalsIgnoreCase("start") ? Expr.Anchor.START : Expr.Anchor.END;
            in.expect("(");
            in.expect(")");
            return new Expr.Shift(anchor, 0, offset);
        }
        int start = in.position();
        double millis = sign() * in.number() * 1000;
        if (Math.abs(millis) > QueryLimits.MAX_TIME) {
            throw in.error(start, "The time is too far from 1970");
        }
        return new Expr.Shift(Expr.Anchor.TIME, Math.round(millis), offset);
    }

    private int sign() {
        return in.accept("+") || !in.accept("-") ? 1 : -1;
    }
}
