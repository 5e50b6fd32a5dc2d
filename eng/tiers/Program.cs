using Mono.Cecil;
using VaultGrid.Tiers;

// Prints the quick tests of a test assembly: those marked [Quick], and those that can't start a process and aren't marked [Long].
// Which tests start a process is read off the code, so no label for that can go stale.
if (args is not [var path])
{
    Console.Error.WriteLine("usage: VaultGrid.Tiers TEST-ASSEMBLY");
    return 2;
}

using var resolver = new DefaultAssemblyResolver();
resolver.AddSearchDirectory(Path.GetDirectoryName(Path.GetFullPath(path)));
using var assembly = AssemblyDefinition.ReadAssembly(path, new ReaderParameters { AssemblyResolver = resolver });

var tests = TestMethod.In(assembly.MainModule).Where(test => !test.IsMarked("Long")).ToList();
var starters = CallGraph.MethodsThatStartProcesses(tests.SelectMany(test => test.EntryPoints));
foreach (var test in tests.Where(test => test.IsMarked("Quick") || !test.EntryPoints.Any(starters.Contains)))
    Console.WriteLine(test.Name);
return 0;
