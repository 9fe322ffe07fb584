package network.mycelium.federation.provider.lab;

import java.io.IOException;
import java.nio.file.Path;
import network.mycelium.containers.federation.ServiceConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A test with the networks `acme`, which exports, and `bob`, which imports.
public abstract class TwoNetworks {
    protected static final String SHOP = "shop.default";

    @TempDir
    protected Path temp;

    protected FederationLab lab;
    protected LabNetwork acme;
    protected LabNetwork bob;

    @BeforeEach
    void createNetworks() throws Exception {
        lab = new FederationLab(temp);
        acme = lab.network("acme");
        bob = lab.network("bob");
    }

    @AfterEach
    void closeLab() {
        lab.close();
    }

    protected void exportShop() {
        FederationLab.federate(acme, bob, "--export", "service/shop");
    }

    /// A working connection to the shop.
    protected static ServiceConnection shop(LabNode from) throws IOException {
        ServiceConnection connection = from.connect("acme", SHOP);
        EchoGateway.assertEchoes(connection);
        return connection;
    }
}
