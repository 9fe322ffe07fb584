package network.mycelium.node.provider.log;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;

/// The settings of `network.mycelium.node.log`. The launcher reads the first two itself, when the node starts.
@ObjectClassDefinition(name = "log")
@interface LogConfig {
    @AttributeDefinition(
            description = "What log/node.0.log has in a line: text, or an object of json; from the next start on",
            options = {@Option(label = "text", value = "text"), @Option(label = "json", value = "json")})
    String format() default "text";

    @AttributeDefinition(
            description = "What goes to the terminal: errors, or all as text or json; from the next start on",
            options = {
                @Option(label = "errors", value = "errors"),
                @Option(label = "text", value = "text"),
                @Option(label = "json", value = "json")
            })
    String output() default "errors";

    @AttributeDefinition(
            description = "Levels of loggers, as network.mycelium.libp2p=debug; `node log-level` sets them")
    String[] levels() default {};
}
