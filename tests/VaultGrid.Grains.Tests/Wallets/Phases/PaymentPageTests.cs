using System.Text.RegularExpressions;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Holds src/README.md, "A payment", against the code.</summary>
public sealed class PaymentPageTests
{
    private static readonly string Source = Repository.PathOf("src");
    private static readonly string[] Page = File.ReadAllLines(Path.Combine(Source, "README.md"));

    private static List<string[]> Phases => Table("| Phase | Group |");

    [Fact]
    public void It_has_every_phase_with_the_states_that_clients_see() =>
        Assert.Equal(
            from phase in Enum.GetValues<PaymentPhase>()
            let states = SamplePayments.In(phase).Select(payment => payment.State.Name()).Distinct()
            select $"{phase}: {string.Join(", ", states)}",
            Phases.Select(cells => $"{cells[0]}: {cells[2]}")
        );

    [Fact]
    public void It_has_the_table_of_moves() =>
        Assert.Equal(
            PaymentMoves.Table.Select(row => $"{string.Join(' ', row.From)}, {row.Trigger}: {string.Join(' ', row.To)}"),
            Table("| From | Event |").Select(cells => $"{PhasesIn(cells[0])}, {cells[1].Split(':')[0]}: {PhasesIn(cells[2])}")
        );

    [Fact]
    public void Each_member_that_it_links_is_in_that_file()
    {
        var links = Regex.Matches(string.Join('\n', Page), @"\[`\w+\.(?!cs`)(?<member>\w+)`\]\((?<file>[^)]+\.cs)\)");
        Assert.NotEmpty(links);
        Assert.All(links, link =>
            Assert.Matches(
                $@"(public|private) .* {link.Groups["member"]}\b",
                File.ReadAllText(Path.Combine(Source, link.Groups["file"].Value))
            )
        );
    }

    // A cell names phases, and groups of them.
    private static string PhasesIn(string cell) =>
        string.Join(
            ' ',
            cell.Split(", ").SelectMany(name => Phases.Where(cells => cells[1] == name).Select(cells => cells[0]).DefaultIfEmpty(name))
        );

    private static List<string[]> Table(string header) =>
        [
            .. Page.SkipWhile(line => !line.StartsWith(header, StringComparison.Ordinal))
                .Skip(2)
                .TakeWhile(line => line.StartsWith('|'))
                .Select(line => line.Replace("`", "", StringComparison.Ordinal).Split('|', StringSplitOptions.TrimEntries)[1..^1]),
        ];
}
