package network.mycelium.distribution;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Replaces `invokedynamic` with plain code for lambdas, pattern switches, and `equals` and `hashCode` of records. The
/// JVM generates classes for these call sites in each process, because its AOT cache omits those of bundles
/// (docs/adr/0005). Unusual sites stay as they are. The same input gives the same bytes.
final class Desugarer {
    private static final String LAMBDA = "LambdaMetafactory.metafactory";
    private static final String RECORD = "ObjectMethods.bootstrap";
    private static final String SWITCH = "SwitchBootstraps.typeSwitch";

    /// Lambdas of these interfaces share one class, which halves the number of classes. So a `Predicate` may also be an
    /// `instanceof Function`. The JDK tests consumers for the primitive variants, which are therefore left out.
    private static final Pattern COMBINED =
            Pattern.compile("java/lang/Runnable|java/util/function/(?!(Int|Long|Double)Consumer).*");

    /// New stack maps would need the class hierarchy of each library, so the original ones are copied.
    private static final ClassFile CLASS_FILES = ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.StackMapsOption.DROP_STACK_MAPS,
            ClassFile.DeadCodeOption.KEEP_DEAD_CODE);

    private final Map<String, ClassModel> classes = new TreeMap<>();
    /// Of the nest that is being rewritten, by interface; by `Object` for the [#COMBINED] ones.
    private final Map<ClassDesc, LambdaClass> lambdas = new LinkedHashMap<>();

    private Desugarer(Map<String, byte[]> classFiles) {
        classFiles.forEach((name, bytes) -> classes.put(name, CLASS_FILES.parse(bytes)));
    }

    /// @param classFiles the classes of a jar, by internal name
    /// @return the changed and the new classes, by internal name
    static Map<String, byte[]> desugar(Map<String, byte[]> classFiles) {
        var desugarer = new Desugarer(classFiles);
        Map<String, byte[]> changed = new TreeMap<>();
        for (ClassModel model : desugarer.classes.values()) {
            // Java 11 has nests.
            if (model.majorVersion() >= ClassFile.JAVA_11_VERSION
                    && model.findAttribute(Attributes.nestHost()).isEmpty()) {
                desugarer.rewriteNest(model, changed);
            }
        }
        return changed;
    }

    private void rewriteNest(ClassModel host, Map<String, byte[]> changed) {
        lambdas.clear();
        List<ClassEntry> members = host.findAttribute(Attributes.nestMembers())
                .map(NestMembersAttribute::nestMembers)
                .orElse(List.of());
        for (ClassEntry member : members) {
            ClassModel model = classes.get(member.asInternalName());
            if (model != null && isDynamic(model)) {
                changed.put(member.asInternalName(), rewrite(model, host, type -> {}));
            }
        }
        if (isDynamic(host) || !lambdas.isEmpty()) {
            changed.put(host.thisClass().asInternalName(), rewrite(host, host, type -> listMembers(type, members)));
        }
        lambdas.values().forEach(added -> changed.put(internalName(added.name()), added.build()));
    }

    private void listMembers(ClassBuilder host, List<ClassEntry> members) {
        List<ClassEntry> all = new ArrayList<>(members);
        lambdas.values().forEach(added -> all.add(host.constantPool().classEntry(added.name())));
        if (!all.isEmpty()) {
            host.with(NestMembersAttribute.of(all));
        }
    }

    private static boolean isDynamic(ClassModel model) {
        return model.constantPool().bootstrapMethodCount() > 0;
    }

    private byte[] rewrite(ClassModel model, ClassModel host, Consumer<ClassBuilder> atEnd) {
        var switches = new TypeSwitches(model);
        ClassTransform methods = ClassTransform.transformingMethods((method, element) -> {
            if (element instanceof CodeModel code) {
                method.withCode(builder -> rewrite(code, builder, host, switches));
            } else {
                method.with(element);
            }
        });
        return CLASS_FILES.transformClass(
                model,
                ClassTransform.dropping(NestMembersAttribute.class::isInstance)
                        .andThen(methods)
                        .andThen(ClassTransform.endHandler(atEnd.andThen(switches::addMethods))));
    }

    /// Each replacement has the stack effect of its call site and no branch, so the stack map stays valid.
    private void rewrite(CodeModel code, CodeBuilder builder, ClassModel host, TypeSwitches switches) {
        String method = code.parent().orElseThrow().methodName().stringValue();
        Optional<RecordMethods> implicit = code.elementStream()
                .filter(element -> bootstrap(element).equals(RECORD))
                .map(site -> new RecordMethods((InvokeDynamicInstruction) site))
                .findFirst();
        if (implicit.isPresent() && method.equals("equals")) {
            implicit.get().writeEquals(builder);
        } else if (implicit.isPresent() && method.equals("hashCode")) {
            implicit.get().writeHashCode(builder);
        } else {
            code.forEach(element -> rewrite(element, builder, host, switches));
            code.findAttribute(Attributes.stackMapTable()).ifPresent(builder);
        }
    }

    private void rewrite(CodeElement element, CodeBuilder code, ClassModel host, TypeSwitches switches) {
        if (!(element instanceof InvokeDynamicInstruction site)) {
            code.with(element);
        } else if (bootstrap(site).equals(SWITCH) && TypeSwitches.isSimple(site)) {
            switches.call(site, code);
        } else if (bootstrap(site).equals(LAMBDA) && isReplaceable(Lambda.at(site))) {
            Lambda lambda = Lambda.at(site);
            lambdaClass(host, lambda.implemented()).instantiate(lambda, code);
        } else {
            code.with(site);
        }
    }

    /// An interface's initializer could read the constants of a [LambdaClass] that waits for this initializer.
    private boolean isReplaceable(Lambda lambda) {
        ClassModel implemented = classes.get(internalName(lambda.implemented().type()));
        return lambda.isSimple()
                && (implemented == null
                        || implemented.methods().stream()
                                .noneMatch(method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)));
    }

    private LambdaClass lambdaClass(ClassModel host, Lambda.Implemented implemented) {
        ClassDesc name = ClassDesc.ofInternalName(host.thisClass().asInternalName() + "$$" + lambdas.size());
        return lambdas.computeIfAbsent(
                COMBINED.matcher(internalName(implemented.type())).matches()
                        ? ConstantDescs.CD_Object
                        : implemented.type(),
                type -> new LambdaClass(name, host.thisClass().asSymbol(), host.majorVersion(), type));
    }

    private static String bootstrap(CodeElement element) {
        return element instanceof InvokeDynamicInstruction site
                ? site.bootstrapMethod().owner().displayName() + "."
                        + site.bootstrapMethod().methodName()
                : "";
    }

    private static String internalName(ClassDesc type) {
        String descriptor = type.descriptorString();
        return descriptor.substring(1, descriptor.length() - 1);
    }
}
