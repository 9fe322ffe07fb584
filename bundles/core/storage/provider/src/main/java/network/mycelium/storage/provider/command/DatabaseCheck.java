package network.mycelium.storage.provider.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import network.mycelium.node.health.HealthCheck;
import network.mycelium.storage.Database;
import network.mycelium.storage.StorageException;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// Whether the database answers. An embedded one that nobody has used yet is not made for this.
@Component(configurationPid = DatabaseCheck.PID)
public final class DatabaseCheck implements HealthCheck {
    static final String PID = "network.mycelium.storage";

    private static final long MIN_FREE = 100L << 20;
    private static final Pattern NO_SPACE = Pattern.compile("(?i)no space left|quota exceeded|not enough space");
    private static final Pattern CORRUPT = Pattern.compile("(?i)corrupt");

    /// Of [#PID]; see the settings of this bundle for what it means.
    @interface Config {
        String url() default "";
    }

    private final Path home;
    private final boolean external;
    private final LongSupplier free;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile Database database;

    @Activate
    public DatabaseCheck(BundleContext context, Config config) {
        this(Path.of(context.getProperty("mycelium.home")), !config.url().isEmpty());
    }

    /// @param external whether the settings name a database
    DatabaseCheck(Path home, boolean external) {
        this(home, external, home.resolve("data").toFile()::getUsableSpace);
    }

    /// @param free bytes on the database's disk
    DatabaseCheck(Path home, boolean external, LongSupplier free) {
        this.free = free;
        this.home = home;
        this.external = external;
    }

    /// What the query gives.
    record One(int one) {}

    @Override
    public String name() {
        return "database";
    }

    @Override
    public Finding look() {
        if (!external && !Files.exists(home.resolve("data/mycelium.mv.db"))) {
            return new Finding("not used yet", List.of());
        }
        Database there = database;
        if (there == null) {
            return unwell("there is no database service", "see `node log --level ERROR`", "");
        }
        try {
            there.query(One.class, "SELECT 1 AS one", Map.of());
            return new Finding(there.dialect() + " answers", List.of());
        } catch (StorageException e) {
            return external
                    ? unwell(
                            "the database cannot be reached: " + e.getMessage(),
                            "start it, or correct url, user and .password: `node config " + PID + "`",
                            there.dialect())
                    : unwell(
                            "the database in %s cannot be used: %s".formatted(home.resolve("data"), e.getMessage()),
                            remedy(e),
                            there.dialect());
        }
    }

    /// A full disk also makes H2 report a damaged file, so only a disk with free space can point to a restore.
    private String remedy(StorageException failure) {
        StringBuilder causes = new StringBuilder();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            causes.append(cause.getMessage()).append('\n');
        }
        if (NO_SPACE.matcher(causes).find() || free.getAsLong() < MIN_FREE) {
            return "free disk space, and keep data/mycelium.mv.db as it is; if the error stays, run `node restart`";
        }
        return CORRUPT.matcher(causes).find()
                ? "stop the node, keep a copy of data/mycelium.mv.db, and restore that file from a backup"
                : "check the owner and permissions of data/mycelium.mv.db, and that no other process has it open";
    }

    private static Finding unwell(String problem, String remedy, String detail) {
        return new Finding(detail, List.of(new Problem(problem, remedy)));
    }
}
