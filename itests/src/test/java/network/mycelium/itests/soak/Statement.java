package network.mycelium.itests.soak;

/// What holds after any sequence of ordinary events.
enum Statement {
    NOTHING_IS_LOST,
    STATUS_IS_TRUE,
    RECOVERS_UNAIDED,
    NOTHING_MOVES_WITHOUT_A_FAULT,
    OPERATOR_KEEPS_CONTROL
}
