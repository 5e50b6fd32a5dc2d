using Mono.Cecil;
using VaultGrid.Tiers;

// Prints the unit tests of a test assembly: those that can't start a process. They are read off the code, so no label can go stale.
if (args is not [var path])
{
    Console.Error.WriteLine("usage: VaultGrid.Tiers TEST-ASSEMBLY");
    return 2;
}

using var resolver = new DefaultAssemblyResolver();
resolver.AddSearchDirectory(Path.GetDirectoryName(Path.GetFullPath(path)));
using var assembly = AssemblyDefinition.ReadAssembly(path, new ReaderParameters { AssemblyResolver = resolver });

var tests = TestMethod.In(assembly.MainModule).ToList();
var starters = CallGraph.MethodsThatStartProcesses(tests.SelectMany(test => test.EntryPoints));
foreach (var test in tests.Where(test => !test.EntryPoints.Any(starters.Contains)))
    Console.WriteLine(test.Name);
return 0;
