[assembly: AssemblyFixture(typeof(VaultGrid.Enclave.Tests.ReachedRefusals))]

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Once all tests have run: every refusal in the enclave's checks was reached by one of them, in this process, or stands in <c>unreached.txt</c> with the reason why none can.
/// Whether a test also fails without the check says <c>make mutate</c>.
/// </summary>
public sealed class ReachedRefusals : IDisposable
{
    private static readonly string[] Filters = ["-class", "-method", "-namespace", "-trait", "-filter", "-id", "-list"];

    // Whoever runs some tests is told nothing of the others.
    private static bool IsWhole => Environment.GetEnvironmentVariable("VAULTGRID_GUARDS_LOG") is null
        && !Environment.GetCommandLineArgs().Any(argument => Array.Exists(Filters, filter => argument.TrimStart('-').StartsWith(filter[1..], StringComparison.OrdinalIgnoreCase)));

    public void Dispose()
    {
        if (!IsWhole) return;
        string[] faults = [.. ExcusedRefusals.Faults(Refusals.All(), File.ReadAllLines(Repository.PathOf("tests", "VaultGrid.Enclave.Tests", "unreached.txt")))];
        if (faults.Length > 0) throw new InvalidOperationException($"{string.Join('\n', faults)}\nEach refusal of the enclave has a test that fails without its check, or a reason in unreached.txt.");
    }
}
