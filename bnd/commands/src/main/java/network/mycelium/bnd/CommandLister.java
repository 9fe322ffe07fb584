package network.mycelium.bnd;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the commands of some command groups to a file: one a line, its name and then names and values of
/// attributes, with tabs between. It knows their api by name only, for that is built later than this.
public final class CommandLister {
    public static final String GROUP = "network.mycelium.node.command.CommandGroup";
    private static final String HELP = "network.mycelium.node.command.CommandHelp";

    private CommandLister() {}

    /// @param arguments the file, then the names of the groups' classes
    public static void main(String[] arguments) throws Exception {
        List<String> lines = new ArrayList<>();
        for (int i = 1; i < arguments.length; i++) {
            try {
                lines.addAll(list(Class.forName(arguments[i])));
            } catch (InvocationTargetException e) {
                System.out.printf(
                        "%s.commands() fails when no constructor was run; it uses constants alone, no fields: %s%n",
                        arguments[i], e.getCause());
                System.exit(1);
            }
        }
        Files.write(Path.of(arguments[0]), lines);
        // Whatever the classes began goes with this process.
        System.exit(0);
    }

    private static List<String> list(Class<?> group) throws Exception {
        Object all = Class.forName(GROUP).getMethod("commands").invoke(unconstructed(group));
        List<String> lines = new ArrayList<>();
        for (Object command : (List<?>) read(all, "commands")) {
            Object access = read(command, "access");
            boolean here = (boolean) read(command, "usesKey") || (boolean) read(command, "local");
            lines.add(String.join(
                            "\t",
                            read(all, "scope") + ":" + read(command, "name"),
                            "summary",
                            text(read(command, "summary")),
                            "usage",
                            text(read(command, "usage")),
                            "access",
                            text(access.getClass().getMethod("text").invoke(access)),
                            "remote",
                            Boolean.toString(!here))
                    + help(read(all, "scope"), command));
        }
        return lines;
    }

    /// The attributes that `help` shows before the component is loaded. A bundle may be built against an earlier API,
    /// which has no declarations.
    private static String help(Object scope, Object command) throws Exception {
        if (Stream.of(command.getClass().getMethods())
                .noneMatch(method -> method.getName().equals("declaration"))) {
            return "";
        }
        Object declaration = read(command, "declaration");
        String aliases = ((List<?>) read(declaration, "aliases"))
                .stream().map(Object::toString).collect(Collectors.joining(" "));
        Object page = Class.forName(HELP)
                .getMethod("of", String.class, command.getClass())
                .invoke(null, scope, command);
        // A manifest cannot hold line breaks, and bnd reads backslashes as escapes.
        String help = read(page, "fullText")
                .toString()
                .replace("%", "%25")
                .replace("\n", "%0A")
                .replace("\\", "%5C");
        return attribute("aliases", aliases)
                + attribute("topic", text(read(declaration, "topic")))
                + attribute("help", (boolean) read(declaration, "isDeclared") ? help.replace('\t', ' ') : "");
    }

    private static String attribute(String name, String value) {
        return value.isEmpty() ? "" : "\t" + name + "\t" + value;
    }

    /// What a group does it does by other services, which are not there: none of its constructors is run.
    public static Object unconstructed(Class<?> group) throws Exception {
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        var constructor =
                (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                        .invoke(
                                factory.getMethod("getReflectionFactory").invoke(null),
                                group,
                                Object.class.getDeclaredConstructor());
        return constructor.newInstance();
    }

    private static Object read(Object data, String component) throws Exception {
        return data.getClass().getMethod(component).invoke(data);
    }

    private static String text(Object value) {
        return value.toString().replaceAll("\\s+", " ").strip();
    }
}
