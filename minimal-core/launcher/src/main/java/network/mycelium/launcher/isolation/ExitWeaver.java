package network.mycelium.launcher.isolation;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;

import java.lang.System.Logger.Level;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.osgi.framework.Bundle;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.hooks.weaving.WovenClass;

/// Makes `System.exit` and `Runtime.exit` throw a `SecurityException` in foreign classes, as a security manager once
/// did. Otherwise one bundle that gives up at its start would end every node that it is directed to. Thread-safe.
final class ExitWeaver implements WeavingHook {
    /// The constant pool's entry for the name `exit` (JVMS 4.4.7).
    private static final String EXIT_CONSTANT = "\1\0\4exit";

    private static final String REFUSAL = "mycelium$exit";
    private static final MethodTypeDesc OF_SYSTEM = MethodTypeDesc.of(CD_void, CD_int);
    private static final MethodTypeDesc OF_RUNTIME =
            OF_SYSTEM.insertParameterTypes(0, ClassDesc.of("java.lang.Runtime"));

    private final OwnBundles own;

    ExitWeaver(OwnBundles own) {
        this.own = own;
    }

    @Override
    public void weave(WovenClass woven) {
        Bundle bundle = woven.getBundleWiring().getBundle();
        if (own.contains(bundle)
                || !new String(woven.getBytes(), StandardCharsets.ISO_8859_1).contains(EXIT_CONSTANT)) {
            return;
        }
        try {
            // Computing stack maps would load classes. Each call keeps its operands, so the old ones stay valid.
            ClassFile files = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
            ClassModel model = files.parse(woven.getBytes());
            boolean takesPrivateMethods = !isInterface(model) || model.majorVersion() >= ClassFile.JAVA_8_VERSION;
            if (takesPrivateMethods && model.methods().stream().anyMatch(ExitWeaver::exits)) {
                woven.setBytes(rewrite(files, model, bundle.getSymbolicName()));
            }
        } catch (IllegalArgumentException | IllegalStateException e) {
            Isolation.LOG.log(Level.WARNING, "{0} of {1} can end the node: {2}", woven.getClassName(), bundle, e);
        }
    }

    private static boolean isInterface(ClassModel model) {
        return model.flags().has(AccessFlag.INTERFACE);
    }

    private static boolean exits(MethodModel method) {
        return method.code().stream().flatMap(CodeModel::elementStream).anyMatch(ExitWeaver::isExit);
    }

    private static boolean isExit(CodeElement element) {
        return element instanceof InvokeInstruction call
                && call.name().equalsString("exit")
                && List.of("java/lang/System", "java/lang/Runtime")
                        .contains(call.owner().asInternalName());
    }

    private static byte[] rewrite(ClassFile files, ClassModel model, String bundle) {
        return files.build(model.thisClass(), ConstantPoolBuilder.of(model), type -> {
            model.forEach(element -> {
                if (element instanceof MethodModel method && exits(method)) {
                    redirect(type, model, method);
                } else {
                    type.with(element);
                }
            });
            addRefusal(type, OF_SYSTEM, bundle);
            addRefusal(type, OF_RUNTIME, bundle);
        });
    }

    private static void redirect(ClassBuilder type, ClassModel model, MethodModel method) {
        type.transformMethod(method, (builder, part) -> {
            if (!(part instanceof CodeModel original)) {
                builder.with(part);
                return;
            }
            builder.withCode(code -> {
                for (CodeElement element : original) {
                    if (isExit(element)) {
                        boolean isStatic = ((InvokeInstruction) element).opcode() == Opcode.INVOKESTATIC;
                        code.invokestatic(
                                model.thisClass().asSymbol(),
                                REFUSAL,
                                isStatic ? OF_SYSTEM : OF_RUNTIME,
                                isInterface(model));
                    } else {
                        code.with(element);
                    }
                }
                original.findAttribute(Attributes.stackMapTable()).ifPresent(code::with);
            });
        });
    }

    private static void addRefusal(ClassBuilder type, MethodTypeDesc signature, String bundle) {
        ClassDesc refusal = ClassDesc.of("java.lang.SecurityException");
        type.withMethodBody(
                REFUSAL,
                signature,
                ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC,
                code -> code.new_(refusal)
                        .dup()
                        .ldc("The bundle " + bundle + " called System.exit; a bundle cannot end the node")
                        .invokespecial(refusal, INIT_NAME, MethodTypeDesc.of(CD_void, CD_String))
                        .athrow());
    }
}
