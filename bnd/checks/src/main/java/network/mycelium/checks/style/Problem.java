package network.mycelium.checks.style;

/// What breaks a rule.
///
/// @param line counted from 1
/// @param fix what to do about it
record Problem(String path, int line, String rule, String fix) {
    @Override
    public String toString() {
        return "%s:%d: %s: %s".formatted(path, line, rule, fix);
    }
}
