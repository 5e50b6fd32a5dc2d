using System.Globalization;
using VaultGrid.Timing;

const string Usage = """
    usage: eng/timing [WORDS]
    Tests whether the time of the enclave's arithmetic depends on its secrets; with WORDS, only the rows that have them.
    The exit code is 0 if no row leaks, 1 if one does, and 2 if the machine is too busy to tell.
    """;

// A busy machine raises |t| now and then. A leak raises it every time.
const int Tries = 3;

if (args is [_, _, ..] or [['-', ..]])
{
    Console.WriteLine(Usage);
    return args is ["--help" or "-h"] ? 0 : 64;
}

Console.WriteLine("| Operation | Samples | Welch's t |\n|---|--:|--:|");
var control = Cases.Control();
if (!Leaks(control))
{
    Console.Error.WriteLine("the test has missed a known leak: the machine is too busy for it");
    return 2;
}

var leaking = Cases.All().Where(one => args is [] || one.Name.Contains(args[0], StringComparison.OrdinalIgnoreCase)).Where(Leaks).ToList();
foreach (var one in leaking)
    Console.Error.WriteLine($"leaks in {Tries} runs of {Tries}: {one.Name}");
return leaking.Count == 0 ? 0 : 1;

static bool Leaks(Case one)
{
    List<double> runs = [];
    do
    {
        runs.Add(LeakageTest.Run(one.Samples, one.Prepare));
    } while (runs.Count < Tries && runs[^1] > LeakageTest.Threshold);
    var told = string.Join(", ", runs.Select(t => t.ToString("0.0", CultureInfo.InvariantCulture)));
    Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"| {one.Name} | {one.Samples:N0} | {told} |"));
    return runs[^1] > LeakageTest.Threshold;
}
