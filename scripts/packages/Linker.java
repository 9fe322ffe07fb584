import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.util.Map;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import jdk.tools.jlink.internal.PluginRepository;
import jdk.tools.jlink.plugin.Plugin;
import jdk.tools.jlink.plugin.ResourcePool;
import jdk.tools.jlink.plugin.ResourcePoolBuilder;
import jdk.tools.jlink.plugin.ResourcePoolEntry;

/// Runs jlink with the added option `--compact-constant-pools`. `--strip-debug` removes the tables of local variables,
/// but leaves their names and types in the constant pools. This option removes the entries that nothing refers to,
/// and stores frequent strings once ([SharedStrings]).
public final class Linker implements Plugin {
    /// The original stack maps are copied, because computing them would load classes.
    private static final ClassFile CLASS_FILES = ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.StackMapsOption.DROP_STACK_MAPS,
            ClassFile.DeadCodeOption.KEEP_DEAD_CODE);

    public static void main(String[] args) {
        PluginRepository.registerPlugin(new Linker());
        System.exit(ToolProvider.findFirst("jlink").orElseThrow().run(System.out, System.err, args));
    }

    @Override
    public String getName() {
        return "compact-constant-pools";
    }

    /// After `--strip-debug` and before `--compress`.
    @Override
    public Category getType() {
        return Category.SORTER;
    }

    @Override
    public ResourcePool transform(ResourcePool in, ResourcePoolBuilder out) {
        Map<String, byte[]> classes = in.entries()
                .filter(Linker::isClass)
                .collect(Collectors.toMap(ResourcePoolEntry::path, entry -> compact(entry.contentBytes())));
        var strings = new SharedStrings(in, classes.values());
        in.transformAndCopy(
                entry -> isClass(entry) ? strings.share(entry.copyWithContent(classes.get(entry.path()))) : entry, out);
        return out.build();
    }

    private static boolean isClass(ResourcePoolEntry entry) {
        return entry.type() == ResourcePoolEntry.Type.CLASS_OR_RESOURCE
                && entry.path().endsWith(".class")
                && !entry.path().endsWith("/module-info.class");
    }

    private static byte[] compact(byte[] classFile) {
        ClassModel model = CLASS_FILES.parse(classFile);
        byte[] compacted = CLASS_FILES.transformClass(model, ClassTransform.transformingMethods(Linker::copy));
        return compacted.length < classFile.length ? compacted : classFile;
    }

    private static void copy(MethodBuilder method, MethodElement element) {
        if (element instanceof CodeModel code) {
            method.withCode(builder -> {
                code.forEach(builder);
                code.findAttribute(Attributes.stackMapTable()).ifPresent(builder);
            });
        } else {
            method.with(element);
        }
    }
}
