using Mono.Cecil;
using Mono.Cecil.Cil;

namespace VaultGrid.Guards;

/// <summary>
/// A protocol drops much of what doesn't verify without making a refusal. So there each call that verifies a signature, a proof or a share
/// is a check of its own: it is reached where it answers false, and left out by answering true.
/// </summary>
internal static class Verdicts
{
    private static readonly string[] Verifiers = ["IsSigned", "IsFor", "Covers", "Holds", "AllHold", "Verify", "Verifies"];

    // Their Holds says who has a share.
    private static readonly string[] Inventories = ["DealingReceiver", "ShareTable"];

    public static bool IsOfProtocols(MethodDefinition method) => method.Module.Name == "VaultGrid.Protocols.dll";

    /// <summary>The calls of a method that verify, each with its statement.</summary>
    public static IEnumerable<(Instruction Call, SequencePoint Point)> In(MethodDefinition method) =>
        from call in method.Body.Instructions
        where IsOfProtocols(method) && Verifies(call)
        select (call, method.DebugInformation.SequencePoints.Last(point => !point.IsHidden && point.Offset <= call.Offset));

    /// <summary>Sends a call's answer through the method that <see cref="Define"/> made.</summary>
    public static void Watch(MethodBody body, Instruction call, int number, MethodDefinition passes)
    {
        var at = body.Instructions.IndexOf(call);
        body.Instructions.Insert(at + 1, Instruction.Create(OpCodes.Ldc_I4, number));
        body.Instructions.Insert(at + 2, Instruction.Create(OpCodes.Call, passes));
    }

    // public static bool Passes(bool verdict, int n) { if (verdict || !Refuses(n)) return true; Reach(n); return false; }
    public static MethodDefinition Define(MethodDefinition refuses, MethodDefinition reach)
    {
        var types = refuses.Module.TypeSystem;
        var passes = new MethodDefinition("Passes", refuses.Attributes, types.Boolean);
        passes.Parameters.Add(new ParameterDefinition("verdict", ParameterAttributes.None, types.Boolean));
        passes.Parameters.Add(new ParameterDefinition("n", ParameterAttributes.None, types.Int32));
        refuses.DeclaringType.Methods.Add(passes);

        var il = passes.Body.GetILProcessor();
        var passed = Instruction.Create(OpCodes.Ldc_I4_1);
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Brtrue, passed);
        il.Emit(OpCodes.Ldarg_1);
        il.Emit(OpCodes.Call, refuses);
        il.Emit(OpCodes.Brfalse, passed);
        il.Emit(OpCodes.Ldarg_1);
        il.Emit(OpCodes.Call, reach);
        il.Emit(OpCodes.Ldc_I4_0);
        il.Emit(OpCodes.Ret);
        il.Append(passed);
        il.Emit(OpCodes.Ret);
        return passes;
    }

    private static bool Verifies(Instruction instruction) =>
        instruction is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference { ReturnType.Name: "Boolean" } callee }
        && Verifiers.Contains(callee.Name)
        && !Inventories.Contains(callee.DeclaringType.Name);
}
