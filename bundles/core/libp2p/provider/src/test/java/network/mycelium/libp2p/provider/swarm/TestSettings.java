package network.mycelium.libp2p.provider.swarm;

import java.time.Duration;
import java.util.List;
import network.mycelium.libp2p.provider.connections.Settings;

/// Builds settings that differ from the defaults in what a test is about.
public final class TestSettings {
    private static final Settings BASE = Settings.DEFAULT;

    private int maxInbound = BASE.maxInbound();
    private int maxOfAddress = BASE.maxOfAddress();
    private int maxOfLoopback = BASE.maxOfLoopback();
    private int maxOfProtocol = BASE.maxOfProtocol();
    private Duration handshake = BASE.handshake();
    private Duration dial = BASE.dial();
    private Duration heartbeat = BASE.heartbeat();
    private Duration drain = BASE.drain();
    private List<String> securities = BASE.securities();

    public TestSettings inbound(int all, int ofAddress, int ofLoopback) {
        maxInbound = all;
        maxOfAddress = ofAddress;
        maxOfLoopback = ofLoopback;
        return this;
    }

    public TestSettings streamsOfProtocol(int max) {
        maxOfProtocol = max;
        return this;
    }

    public TestSettings handshake(Duration timeout) {
        handshake = timeout;
        return this;
    }

    public TestSettings dial(Duration timeout) {
        dial = timeout;
        return this;
    }

    public TestSettings heartbeat(Duration interval) {
        heartbeat = interval;
        return this;
    }

    public TestSettings drain(Duration timeout) {
        drain = timeout;
        return this;
    }

    public TestSettings securities(String... names) {
        securities = List.of(names);
        return this;
    }

    public Settings build() {
        return new Settings(
                BASE.system(),
                BASE.transients(),
                BASE.perPeer(),
                maxInbound,
                maxOfAddress,
                maxOfLoopback,
                maxOfProtocol,
                BASE.yamux(),
                BASE.lowWater(),
                BASE.highWater(),
                BASE.grace(),
                handshake,
                dial,
                heartbeat,
                drain,
                securities,
                BASE.agent());
    }
}
