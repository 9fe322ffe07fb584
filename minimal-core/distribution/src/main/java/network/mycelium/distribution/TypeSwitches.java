package network.mycelium.distribution;

import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;

/// Replaces the calls of `SwitchBootstraps.typeSwitch` in one class with methods of that class. Each returns the index
/// of the first matching type from a given index on, the number of types if none matches, or -1 for null.
final class TypeSwitches {
    private static final String METHOD = "typeSwitch$";
    private static final MethodTypeDesc DESCRIPTOR = MethodTypeDesc.of(CD_int, CD_Object, CD_int);

    private final ClassModel owner;
    private final List<List<ConstantDesc>> switches = new ArrayList<>();

    TypeSwitches(ClassModel owner) {
        this.owner = owner;
    }

    /// Whether all labels are reference types.
    static boolean isSimple(InvokeDynamicInstruction site) {
        return !site.typeSymbol().parameterType(0).isPrimitive()
                && site.bootstrapArgs().stream().allMatch(label -> label instanceof ClassDesc c && !c.isPrimitive());
    }

    void call(InvokeDynamicInstruction site, CodeBuilder code) {
        if (!switches.contains(site.bootstrapArgs())) {
            switches.add(site.bootstrapArgs());
        }
        code.invokestatic(
                owner.thisClass().asSymbol(),
                METHOD + switches.indexOf(site.bootstrapArgs()),
                DESCRIPTOR,
                owner.flags().has(AccessFlag.INTERFACE));
    }

    void addMethods(ClassBuilder type) {
        for (int i = 0; i < switches.size(); i++) {
            List<ConstantDesc> labels = switches.get(i);
            type.withMethodBody(
                    METHOD + i, DESCRIPTOR, ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC, code -> match(code, labels));
        }
    }

    private static void match(CodeBuilder code, List<ConstantDesc> labels) {
        List<Label> targets = new ArrayList<>(List.of(code.newLabel()));
        code.aload(0).ifnonnull(targets.getLast()).iconst_m1().ireturn();
        for (int i = 0; i < labels.size(); i++) {
            code.labelBinding(targets.getLast());
            targets.add(code.newLabel());
            code.iload(1).loadConstant(i).if_icmpgt(targets.getLast());
            code.aload(0).instanceOf((ClassDesc) labels.get(i)).ifeq(targets.getLast());
            code.loadConstant(i).ireturn();
        }
        code.labelBinding(targets.getLast()).loadConstant(labels.size()).ireturn();
        code.with(StackMapTableAttribute.of(targets.stream()
                .map(at -> StackMapFrameInfo.of(
                        at,
                        List.of(ObjectVerificationTypeInfo.of(CD_Object), SimpleVerificationTypeInfo.INTEGER),
                        List.of()))
                .toList()));
    }
}
