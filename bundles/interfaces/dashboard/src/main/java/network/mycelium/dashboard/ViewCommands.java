package network.mycelium.dashboard;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/// `dashboard views`: the view definitions of the active bundles. The page validates and renders them.
@Component(service = CommandGroup.class)
public final class ViewCommands implements CommandGroup {
    private static final String FILE = "OSGI-INF/dashboard.json";
    private static final int MAX_BYTES = 64 * 1024;

    private final BundleContext context;

    @Activate
    public ViewCommands(BundleContext context) {
        this.context = context;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "dashboard",
                Command.named("views", "List the bundles that add views to the dashboard")
                        .access(Access.READ_ONLY)
                        .answers("[bundle, definition, problem]")
                        .runs(a -> views()));
    }

    private Shown views() {
        // During an update two versions of a bundle are active. The one that was installed later wins.
        Map<String, Bundle> latest = new TreeMap<>();
        for (Bundle bundle : context.getBundles()) {
            if (bundle.getState() == Bundle.ACTIVE && bundle.getSymbolicName() != null) {
                latest.merge(bundle.getSymbolicName(), bundle, (a, b) -> a.getBundleId() > b.getBundleId() ? a : b);
            }
        }
        var rows = new ArrayList<Map<String, String>>();
        var text = new StringJoiner("\n").setEmptyValue("No bundle adds a view.");
        latest.forEach((name, bundle) -> {
            String definition = "";
            String problem = "";
            try {
                URL file = bundle.getEntry(FILE);
                if (file == null) {
                    return;
                }
                definition = read(file);
            } catch (RuntimeException uninstalled) {
                // Felix throws various exceptions for the entries of a bundle that is being uninstalled or refreshed.
                return;
            } catch (IOException e) {
                problem = "Cannot read %s: %s".formatted(FILE, e.getMessage());
            }
            rows.add(new TreeMap<>(Map.of("bundle", name, "definition", definition, "problem", problem)));
            text.add(problem.isEmpty() ? name : name + ": " + problem);
        });
        return new Shown(text.toString(), rows);
    }

    private static String read(URL file) throws IOException {
        try (InputStream in = file.openStream()) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("the file is larger than 64 KiB");
            }
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new IOException("the file is not UTF-8", e);
        }
    }
}
