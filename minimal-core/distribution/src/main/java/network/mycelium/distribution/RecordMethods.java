package network.mycelium.distribution;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/// Writes the implicit `equals` and `hashCode` of a record as plain code, with the results of `ObjectMethods`.
final class RecordMethods {
    private static final ClassDesc OBJECTS = ClassDesc.of("java.util.Objects");

    private final ClassDesc type;
    private final List<DirectMethodHandleDesc> getters;

    /// @param site a call site of `ObjectMethods.bootstrap`
    RecordMethods(InvokeDynamicInstruction site) {
        var arguments = site.bootstrapArgs();
        type = (ClassDesc) arguments.getFirst();
        getters = arguments.stream()
                .skip(2)
                .map(DirectMethodHandleDesc.class::cast)
                .toList();
    }

    void writeHashCode(CodeBuilder code) {
        code.iconst_0();
        for (DirectMethodHandleDesc getter : getters) {
            ClassDesc component = getter.invocationType().returnType();
            code.bipush(31).imul().aload(0).getfield(type, getter.methodName(), component);
            if (component.isPrimitive()) {
                code.invokestatic(Lambda.wrapper(component), "hashCode", MethodTypeDesc.of(CD_int, component));
            } else {
                code.invokestatic(OBJECTS, "hashCode", MethodTypeDesc.of(CD_int, CD_Object));
            }
            code.iadd();
        }
        code.ireturn();
    }

    void writeEquals(CodeBuilder code) {
        Label same = code.newLabel();
        Label different = code.newLabel();
        code.aload(0).aload(1).if_acmpeq(same).aload(1).instanceOf(type).ifeq(different);
        for (DirectMethodHandleDesc getter : getters) {
            ClassDesc component = getter.invocationType().returnType();
            code.aload(0).getfield(type, getter.methodName(), component);
            code.aload(1).checkcast(type).getfield(type, getter.methodName(), component);
            if (component.isPrimitive()) {
                code.invokestatic(Lambda.wrapper(component), "compare", MethodTypeDesc.of(CD_int, component, component))
                        .ifne(different);
            } else {
                code.invokestatic(OBJECTS, "equals", MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object))
                        .ifeq(different);
            }
        }
        code.labelBinding(same).iconst_1().ireturn();
        code.labelBinding(different).iconst_0().ireturn();
        code.with(StackMapTableAttribute.of(List.of(frame(same), frame(different))));
    }

    private StackMapFrameInfo frame(Label at) {
        return StackMapFrameInfo.of(
                at, List.of(ObjectVerificationTypeInfo.of(type), ObjectVerificationTypeInfo.of(CD_Object)), List.of());
    }
}
