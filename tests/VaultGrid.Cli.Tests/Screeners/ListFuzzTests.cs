using System.Globalization;
using System.Text;
using VaultGrid.Client;
using VaultGrid.Testing.Fuzz;
using static VaultGrid.Cli.Tests.Screeners.ListSamples;

namespace VaultGrid.Cli.Tests.Screeners;

/// <summary>Bytes that nobody meant, as a list and as its comments. An ordinary run has one seed; `make fuzz` tries others.</summary>
public sealed class ListFuzzTests
{
    private const int InputsAtATime = 3000;
    private const int RoundsInAnHour = 200;

    [Fact]
    public void No_file_breaks_the_reader()
    {
        var remarks = Remarks(Many(15));
        var row = Encoding.UTF8.GetBytes(Row(remarks[..1000]));
        var rest = Encoding.UTF8.GetBytes($"7,\"{remarks[1000..]}\"\r\n");
        var lists = Forms.Select(form => Encoding.UTF8.GetBytes(Text(form, Families))).Append(row).ToList();
        var hours = double.Parse(Environment.GetEnvironmentVariable("VAULTGRID_FUZZ_HOURS") ?? "0", CultureInfo.InvariantCulture);

        for (var seed = 0; seed <= hours * RoundsInAnHour; seed++)
        {
            new FuzzRun(new("SanctionsList.Read", bytes => Way(Read(bytes))), lists, seed).Go(InputsAtATime);
            new FuzzRun(new("SanctionsList.Read.comments", bytes => Way(Read(row, bytes))), [rest], seed).Go(InputsAtATime / 10);
        }
    }

    // What it has found, it finds again in a list of just that.
    private static string Way(Outcome<SanctionsList> outcome)
    {
        if (!outcome.Is(out var list, out var refusal))
            return refusal.Detail[^20..];
        var decoded = list.Addresses.Except(list.OfOtherChains).Except(list.Damaged);
        return decoded.All(address => Read(address).Is(out var alone, out _) && alone.Has(address))
            ? $"{list.Form} {list.Addresses.Count}"
            : throw new DefectException("an address that was read is not read again");
    }
}
