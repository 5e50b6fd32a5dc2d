using Mono.Cecil;
using VaultGrid.Tiers;

// Prints the unit tests of a test assembly: those that can't start a process. They are read off the code, so no label can go stale.
// --quick adds the tests that are marked [Quick].
if (args is not ([_] or ["--quick", _]))
{
    Console.Error.WriteLine("usage: VaultGrid.Tiers [--quick] TEST-ASSEMBLY");
    return 2;
}

var (path, addsQuick) = (args[^1], args.Length == 2);
using var resolver = new DefaultAssemblyResolver();
resolver.AddSearchDirectory(Path.GetDirectoryName(Path.GetFullPath(path)));
using var assembly = AssemblyDefinition.ReadAssembly(path, new ReaderParameters { AssemblyResolver = resolver });

var tests = TestMethod.In(assembly.MainModule).ToList();
var starters = CallGraph.MethodsThatStartProcesses(tests.SelectMany(test => test.EntryPoints));
foreach (var test in tests.Where(test => (addsQuick && test.IsMarkedQuick) || !test.EntryPoints.Any(starters.Contains)))
    Console.WriteLine(test.Name);
return 0;
