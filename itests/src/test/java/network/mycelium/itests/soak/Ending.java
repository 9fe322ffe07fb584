package network.mycelium.itests.soak;

/// Ends an event that has begun.
interface Ending {
    Ending NONE = () -> {};

    void run() throws Exception;
}
