package network.mycelium.distribution;

import static java.lang.constant.ConstantDescs.CD_Boolean;
import static java.lang.constant.ConstantDescs.CD_Byte;
import static java.lang.constant.ConstantDescs.CD_Character;
import static java.lang.constant.ConstantDescs.CD_Double;
import static java.lang.constant.ConstantDescs.CD_Float;
import static java.lang.constant.ConstantDescs.CD_Integer;
import static java.lang.constant.ConstantDescs.CD_Long;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_Short;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.function.IntConsumer;

/// A call site of `LambdaMetafactory.metafactory`: a lambda or a method reference.
///
/// @param body the method that it calls, with the captured values and then the arguments
/// @param specialized the implemented method's type with the type arguments of this site
record Lambda(
        Implemented implemented, List<ClassDesc> captured, DirectMethodHandleDesc body, MethodTypeDesc specialized) {
    /// The abstract method of a functional interface.
    record Implemented(ClassDesc type, Method method) {}

    record Method(String name, MethodTypeDesc descriptor) {}

    static Lambda at(InvokeDynamicInstruction site) {
        var arguments = site.bootstrapArgs();
        return new Lambda(
                new Implemented(
                        site.typeSymbol().returnType(),
                        new Method(site.name().stringValue(), (MethodTypeDesc) arguments.get(0))),
                site.typeSymbol().parameterList(),
                (DirectMethodHandleDesc) arguments.get(1),
                (MethodTypeDesc) arguments.get(2));
    }

    /// Whether [#call] can write it: its values need at most a cast, boxing or unboxing, and no widening.
    boolean isSimple() {
        MethodTypeDesc called = body.invocationType();
        for (int i = 0; i < called.parameterCount(); i++) {
            ClassDesc given = i < captured.size() ? captured.get(i) : specialized.parameterType(i - captured.size());
            if (!converts(given, called.parameterType(i))) {
                return false;
            }
        }
        return body.kind() != Kind.SPECIAL
                && body.kind() != Kind.INTERFACE_SPECIAL
                && (specialized.returnType().equals(CD_void)
                        || converts(called.returnType(), specialized.returnType()));
    }

    private static boolean converts(ClassDesc from, ClassDesc to) {
        return !to.isPrimitive() || from.equals(to) || from.equals(wrapper(to));
    }

    /// Writes the body of the implemented method.
    ///
    /// @param loadCaptured pushes the captured value with this index; a reference has the type `Object`
    void call(CodeBuilder code, IntConsumer loadCaptured) {
        MethodTypeDesc called = body.invocationType();
        MethodTypeDesc descriptor = implemented.method().descriptor();
        if (body.kind() == Kind.CONSTRUCTOR) {
            code.new_(body.owner()).dup();
        }
        for (int i = 0; i < called.parameterCount(); i++) {
            int argument = i - captured.size();
            if (argument < 0) {
                loadCaptured.accept(i);
                convert(code, captured.get(i).isPrimitive() ? captured.get(i) : CD_Object, called.parameterType(i));
            } else {
                code.loadLocal(TypeKind.from(descriptor.parameterType(argument)), code.parameterSlot(argument));
                convert(code, descriptor.parameterType(argument), called.parameterType(i));
            }
        }
        Opcode opcode = switch (body.kind()) {
            case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
            case VIRTUAL -> Opcode.INVOKEVIRTUAL;
            case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
            case CONSTRUCTOR -> Opcode.INVOKESPECIAL;
            default -> throw new IllegalStateException("Not a simple lambda: " + body);
        };
        code.invoke(
                opcode,
                body.owner(),
                body.methodName(),
                MethodTypeDesc.ofDescriptor(body.lookupDescriptor()),
                body.isOwnerInterface());
        // A void method may return with a value on its stack.
        if (!descriptor.returnType().equals(CD_void)) {
            convert(code, called.returnType(), descriptor.returnType());
        }
        code.return_(TypeKind.from(descriptor.returnType()));
    }

    private static void convert(CodeBuilder code, ClassDesc from, ClassDesc to) {
        if (from.equals(to)) {
            return;
        }
        if (from.isPrimitive()) {
            code.invokestatic(wrapper(from), "valueOf", MethodTypeDesc.of(wrapper(from), from));
        } else if (to.isPrimitive()) {
            code.checkcast(wrapper(to)).invokevirtual(wrapper(to), to.displayName() + "Value", MethodTypeDesc.of(to));
        } else if (!to.equals(CD_Object)) {
            code.checkcast(to);
        }
    }

    static ClassDesc wrapper(ClassDesc primitive) {
        return switch (TypeKind.from(primitive)) {
            case BOOLEAN -> CD_Boolean;
            case BYTE -> CD_Byte;
            case CHAR -> CD_Character;
            case SHORT -> CD_Short;
            case INT -> CD_Integer;
            case LONG -> CD_Long;
            case FLOAT -> CD_Float;
            case DOUBLE -> CD_Double;
            case REFERENCE, VOID -> throw new IllegalArgumentException("No wrapper for " + primitive);
        };
    }
}
