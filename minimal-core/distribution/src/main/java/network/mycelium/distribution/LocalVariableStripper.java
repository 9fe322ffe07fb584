package network.mycelium.distribution;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;

/// Removes the names of local variables from a class, as the build does for the project's own classes. Line numbers and
/// parameter names stay.
final class LocalVariableStripper {
    /// New stack maps would need the class hierarchy of each library, so the original ones are copied.
    static final ClassFile CLASS_FILES = ClassFile.of(
            ClassFile.DebugElementsOption.DROP_DEBUG,
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.StackMapsOption.DROP_STACK_MAPS,
            ClassFile.DeadCodeOption.KEEP_DEAD_CODE);

    private LocalVariableStripper() {}

    static byte[] strip(byte[] classFile) {
        ClassModel model = CLASS_FILES.parse(classFile);
        boolean named = model.methods().stream()
                .flatMap(method -> method.code().stream())
                .anyMatch(code ->
                        code.findAttribute(Attributes.localVariableTable()).isPresent());
        // Classes before Java 6 may have subroutines, for which the JDK cannot compute the stack size.
        return named && model.majorVersion() >= ClassFile.JAVA_6_VERSION
                ? CLASS_FILES.transformClass(model, ClassTransform.transformingMethods(LocalVariableStripper::copy))
                : classFile;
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
