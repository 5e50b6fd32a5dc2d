using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace VaultGrid.Guards;

/// <summary>
/// Changes a built assembly, for tests alone: wherever a refusal is made or becomes an answer the tests are told, and where a condition led
/// there it can be left out, as if the check stood nowhere. What stands where is written beside the assembly: number, file, line and
/// source, behind tabs.
/// </summary>
internal static class Watching
{
    public const string Type = "Guards",
        Namespace = "VaultGrid.Watched";

    /// <summary>The list of the one watched assembly in a folder of tests.</summary>
    public static string ListIn(string folder) => Directory.GetFiles(folder, "*.guards").Single();

    public static int Run(string path)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(Path.GetDirectoryName(Path.GetFullPath(path)));
        resolver.AddSearchDirectory(Path.GetDirectoryName(typeof(object).Assembly.Location));
        foreach (var web in Directory.GetDirectories(Path.Combine(typeof(object).Assembly.Location, "../../../Microsoft.AspNetCore.App")))
            resolver.AddSearchDirectory(Path.GetFullPath(web));
        var reading = new ReaderParameters
        {
            ReadSymbols = true,
            InMemory = true,
            AssemblyResolver = resolver,
        };
        using var assembly = AssemblyDefinition.ReadAssembly(path, reading);
        var module = assembly.MainModule;
        if (module.GetType(Namespace, Type) is not null)
            return 0;

        var (state, refuses, reach) = Define(module);
        var passes = Verdicts.Define(refuses, reach);
        var sites = new List<string>();
        foreach (
            var method in module
                .GetTypes()
                .SelectMany(type => type.Methods)
                .Where(method => method.HasBody && method.DebugInformation.HasSequencePoints)
                .ToArray()
        )
        {
            var file = method.DebugInformation.SequencePoints[0].Document.Url.Replace('\\', '/');
            var found = Sites(method).ToArray();
            var verdicts = Verdicts.In(method).ToArray();
            if (found.Length + verdicts.Length == 0)
                continue;
            method.Body.SimplifyMacros();
            foreach (var (call, point) in verdicts)
            {
                Verdicts.Watch(method.Body, call, sites.Count, passes);
                List(point.StartLine, point.EndLine, isGuard: true);
            }

            foreach (var site in found)
            {
                Insert(method.Body, site.Call, sites.Count, Instruction.Create(OpCodes.Call, reach));
                if (site.Otherwise is { } way)
                    Insert(
                        method.Body,
                        site.Start,
                        sites.Count,
                        Instruction.Create(OpCodes.Call, refuses),
                        Instruction.Create(OpCodes.Brfalse, way)
                    );
                List(site.Line, site.LastLine, isGuard: site.Otherwise is not null);
            }

            method.Body.OptimizeMacros();

            void List(int line, int lastLine, bool isGuard) =>
                sites.Add(string.Join('\t', sites.Count, Short(file), line, Statement(file, line, lastLine), isGuard ? "guard" : "always"));
        }

        Begin(module, state, sites.Count);
        TellOfSyncs(module, state.DeclaringType);

        // Whole or not at all: an assembly that is cut off would be taken for one that is built.
        var folder = Directory.CreateTempSubdirectory("guards-").FullName;
        var written = Path.Combine(folder, Path.GetFileName(path));
        assembly.Write(written, new WriterParameters { WriteSymbols = true });
        foreach (var file in Directory.GetFiles(folder))
            File.Move(file, Path.Combine(Path.GetDirectoryName(path)!, Path.GetFileName(file)), overwrite: true);
        Directory.Delete(folder);
        File.WriteAllLines(Path.ChangeExtension(path, ".guards"), sites);
        return 0;
    }

    // Where a refusal is made or handed on; the instruction from which on nothing but that happens; and where the way goes on if it
    // doesn't.
    private static IEnumerable<Site> Sites(MethodDefinition method)
    {
        var points = method.DebugInformation.SequencePoints.Where(point => !point.IsHidden).ToArray();
        foreach (var call in method.Body.Instructions.Where(instruction => IsRefusal(instruction) && !IsRefusal(instruction.Next)))
        {
            var point = points.LastOrDefault(point => point.Offset <= call.Offset) ?? points[0];
            var first = method.Body.Instructions.Last(instruction => instruction.Offset <= point.Offset);

            // A statement that a condition falls into is the refusal's own; in any other one the refusal is a part, behind its own
            // condition.
            var (start, otherwise) = (first, Over(first));
            for (var at = call; otherwise is null && at != first; at = at.Previous)
                (start, otherwise) = (at, Otherwise(method, at) is { } way && !Leads(way, call) ? way : null);
            yield return new Site(call, start, otherwise, point.StartLine, point.EndLine);
        }
    }

    private static bool IsRefusal(Instruction instruction) =>
        instruction.OpCode.Code is Code.Call or Code.Newobj
        && instruction.Operand switch
        {
            MethodReference { Name: "op_Implicit", DeclaringType.Name: "Outcome`1", Parameters: [{ ParameterType.Name: "Refusal" }] } =>
                true,
            MethodReference { Name: ".ctor", DeclaringType.Name: "Refusal" or "ProblemResult" or "RelayStartException" } => true,
            MethodReference { Name: "Problem", Parameters: [{ ParameterType.Name: "Refusal" }] } => true,

            // The protocols' refusals are faults. They count only in the assembly that defines them.
            MethodDefinition { Name: ".ctor", DeclaringType.BaseType.Name: "ProtocolFault" or "SessionFault" or "SignerFault" } => true,
            MethodDefinition
            {
                ReturnType.Name: "SessionFault" or "SignerFault" or "SessionStep",
                Name: "Abort" or "Accuse" or "Malformed" or "Refuse" or "Refused" or "Unlinked",
            } maker => Verdicts.IsOfProtocols(maker),
            MethodReference
            {
                Name: "op_Implicit",
                DeclaringType: { Name: "StepResult`1", Scope: ModuleDefinition },
                Parameters: [{ ParameterType.Name: "Refusal" or "ProtocolFault" }],
            } => true,

            // One that words refusals for several checks; one that may answer null is a check itself.
            MethodDefinition { ReturnType.Name: "Refusal", HasBody: true, Body.Instructions: var body } => body.Any(one =>
                one.OpCode == OpCodes.Newobj
            ) && body.All(one => one.OpCode != OpCodes.Ldnull),
            _ => false,
        };

    // A condition that only chooses the refusal's words is no check: both its ways end there.
    private static bool Leads(Instruction way, Instruction call)
    {
        while (way.Offset < call.Offset && way.OpCode.FlowControl is not (FlowControl.Return or FlowControl.Throw))
            way = way is { OpCode.FlowControl: FlowControl.Branch, Operand: Instruction to } && to.Offset > way.Offset ? to : way.Next;
        return way == call;
    }

    private static Instruction? Over(Instruction start) =>
        start.Previous is { OpCode.FlowControl: FlowControl.Cond_Branch, Operand: Instruction over } && over != start ? over : null;

    private static Instruction? Otherwise(MethodDefinition method, Instruction start) =>
        Over(start)
        ?? method
            .Body.Instructions.LastOrDefault(instruction =>
                instruction.OpCode.FlowControl == FlowControl.Cond_Branch && instruction.Operand == start
            )
            ?.Next;

    // Whoever jumps to the instruction now comes to what stands before it.
    private static void Insert(MethodBody body, Instruction before, int number, params Instruction[] withNumber)
    {
        var moved = Instruction.Create(OpCodes.Nop);
        (moved.OpCode, moved.Operand) = (before.OpCode, before.Operand);
        (before.OpCode, before.Operand) = (OpCodes.Ldc_I4, number);
        var at = body.Instructions.IndexOf(before);
        foreach (var instruction in withNumber.Append(moved))
            body.Instructions.Insert(++at, instruction);
    }

    // public static byte[] State;   not 0: left out
    // public static Action<int> Told;
    // public static bool Refuses(int n) => State[n] == 0;
    // public static void Reach(int n) => Told?.Invoke(n);
    private static (FieldDefinition State, MethodDefinition Refuses, MethodDefinition Reach) Define(ModuleDefinition module)
    {
        var type = new TypeDefinition(
            Namespace,
            Type,
            TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed | TypeAttributes.Class,
            module.TypeSystem.Object
        );
        module.Types.Add(type);
        var state = new FieldDefinition("State", FieldAttributes.Public | FieldAttributes.Static, new ArrayType(module.TypeSystem.Byte));
        var told = new FieldDefinition(
            "Told",
            FieldAttributes.Public | FieldAttributes.Static,
            module.ImportReference(typeof(Action<int>))
        );
        type.Fields.Add(state);
        type.Fields.Add(told);

        var refuses = Method("Refuses", module.TypeSystem.Boolean, out var il);
        il.Emit(OpCodes.Ldsfld, state);
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Ldelem_U1);
        il.Emit(OpCodes.Ldc_I4_0);
        il.Emit(OpCodes.Ceq);
        il.Emit(OpCodes.Ret);

        var reach = Method("Reach", module.TypeSystem.Void, out il);
        var end = Instruction.Create(OpCodes.Ret);
        il.Emit(OpCodes.Ldsfld, told);
        il.Emit(OpCodes.Brfalse, end);
        il.Emit(OpCodes.Ldsfld, told);
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Callvirt, module.ImportReference(typeof(Action<int>).GetMethod(nameof(Action.Invoke))));
        il.Append(end);
        return (state, refuses, reach);

        MethodDefinition Method(string name, TypeReference answers, out ILProcessor body)
        {
            var method = new MethodDefinition(
                name,
                MethodAttributes.Public | MethodAttributes.Static | MethodAttributes.HideBySig,
                answers
            );
            method.Parameters.Add(new ParameterDefinition("n", ParameterAttributes.None, module.TypeSystem.Int32));
            type.Methods.Add(method);
            body = method.Body.GetILProcessor();
            return method;
        }
    }

    // For simulated power failures, calls of DurableFile.SyncData go through:
    // public static Action<object> Synced;
    // public static void SyncData(SafeFileHandle file) { Synced?.Invoke(file); DurableFile.SyncData(file); }
    private static void TellOfSyncs(ModuleDefinition module, TypeDefinition guards)
    {
        var calls = module
            .GetTypes()
            .SelectMany(type => type.Methods)
            .Where(method => method.HasBody)
            .SelectMany(method => method.Body.Instructions)
            .Where(instruction => instruction.Operand is MethodReference { Name: "SyncData", DeclaringType.Name: "DurableFile" })
            .ToArray();
        if (calls is not [{ Operand: MethodReference sync }, ..])
            return;

        var synced = new FieldDefinition(
            "Synced",
            FieldAttributes.Public | FieldAttributes.Static,
            module.ImportReference(typeof(Action<object>))
        );
        var telling = new MethodDefinition(
            sync.Name,
            MethodAttributes.Public | MethodAttributes.Static | MethodAttributes.HideBySig,
            module.TypeSystem.Void
        );
        telling.Parameters.Add(new ParameterDefinition("file", ParameterAttributes.None, sync.Parameters[0].ParameterType));
        guards.Fields.Add(synced);
        guards.Methods.Add(telling);

        var il = telling.Body.GetILProcessor();
        var told = Instruction.Create(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Ldsfld, synced);
        il.Emit(OpCodes.Brfalse, told);
        il.Emit(OpCodes.Ldsfld, synced);
        il.Emit(OpCodes.Ldarg_0);
        il.Emit(OpCodes.Callvirt, module.ImportReference(typeof(Action<object>).GetMethod(nameof(Action.Invoke))));
        il.Append(told);
        il.Emit(OpCodes.Call, sync);
        il.Emit(OpCodes.Ret);
        foreach (var call in calls)
            call.Operand = telling;
    }

    private static void Begin(ModuleDefinition module, FieldDefinition state, int count)
    {
        var begin = new MethodDefinition(
            ".cctor",
            MethodAttributes.Private
                | MethodAttributes.Static
                | MethodAttributes.SpecialName
                | MethodAttributes.RTSpecialName
                | MethodAttributes.HideBySig,
            module.TypeSystem.Void
        );
        state.DeclaringType.Methods.Add(begin);
        var il = begin.Body.GetILProcessor();
        il.Emit(OpCodes.Ldc_I4, count);
        il.Emit(OpCodes.Newarr, module.TypeSystem.Byte);
        il.Emit(OpCodes.Stsfld, state);
        il.Emit(OpCodes.Ret);
    }

    private static string Short(string file) => string.Join('/', file.Split('/')[^2..]);

    // The symbols of a measured assembly have /_/ for the repository, in which this runs.
    private static string OnDisk(string file)
    {
        if (file is not ['/', '_', '/', .. var inRepository])
            return file;
        var folder = new DirectoryInfo(".");
        while (!File.Exists(Path.Combine(folder.FullName, inRepository)))
            folder = folder.Parent ?? throw new FileNotFoundException("Run this inside the repository.", inRepository);
        return Path.Combine(folder.FullName, inRepository);
    }

    // The statement on one line, however it is wrapped, after its condition if that stands on the line before.
    private static string Statement(string file, int first, int last)
    {
        var lines = File.ReadAllLines(OnDisk(file));
        var hasCondition = first > 1 && lines[first - 2].TrimStart().StartsWith("if (", StringComparison.Ordinal);
        var statement = lines[(hasCondition ? first - 2 : first - 1)..last].Select(line => line.Trim());
        return string.Join('\n', statement).Replace("(\n", "(").Replace("\n)", ")").Replace('\n', ' ');
    }

    /// <param name="Call">What makes the refusal or hands it on.</param>
    /// <param name="Start">From here on nothing happens but the refusal.</param>
    /// <param name="Otherwise">Where the way goes on where the check doesn't refuse; null where no check led here.</param>
    /// <param name="Line">The statement's first line.</param>
    /// <param name="LastLine">The statement's last line.</param>
    private sealed record Site(Instruction Call, Instruction Start, Instruction? Otherwise, int Line, int LastLine);
}
