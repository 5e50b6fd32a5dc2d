using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

/// <summary><c>vaultgrid-load</c> with a client's ordinary variables, against a grid that the test has started.</summary>
[Long, Collection<OnTwoSilos>]
public sealed class LoadHarnessTests(TwoSiloGrid grid) : IDisposable
{
    private const string Paying = $"--mix pay=1 --from {TwoSiloGrid.Account} --real-money";

    private readonly string _output = Directory.CreateTempSubdirectory("vg-load-").FullName;
    private readonly string _payee = NewAddress();

    public void Dispose() => Directory.Delete(_output, recursive: true);

    [Theory]
    [InlineData("--rate 10 --duration 120")]
    [InlineData("--grains --find-limit --duration 1")]
    public async Task It_pays_no_more_than_its_bound_and_finds_each_id_paid_once(string load)
    {
        var result = await RunAsync($"{Paying} --to {_payee} --max-payments 12 --chain-node {grid.Local.Chain!.Url} --json {load}");

        Assert.True(result.ExitCode == 0, result.Output + result.Error);
        var (ordered, paid) = (Payments(result, "ordered"), Payments(result, "paid"));
        Assert.InRange(paid, 1, Math.Min(ordered, 12));
        Assert.Equal((ulong)paid * 10_000_000_000_000, await grid.BalanceAsync(_payee));
        Assert.Contains("<path", await File.ReadAllTextAsync(Path.Combine(_output, "load.svg"), Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Payments_of_the_warm_up_are_bounded_and_checked_but_not_measured()
    {
        var result = await RunAsync($"{Paying} --to {_payee} --max-payments 100 --rate 2 --warm-up 2 --duration 1");

        Assert.Matches(@"pay +2 done(?s:.*)check +6 ids are paid", result.Output);
    }

    [Fact]
    public async Task Without_an_account_or_key_it_pays_on_a_grid_of_its_own()
    {
        var result = await RunAsync("--mix pay=1 --max-payments 3");

        Assert.True(
            result.Output.Contains("3 ids are paid, each once, by the payee's balance", StringComparison.Ordinal),
            result.Output + result.Error
        );
    }

    [Fact]
    public async Task It_fails_where_the_payee_gets_more_than_was_ordered()
    {
        var running = RunAsync($"{Paying} --to {_payee} --max-payments 4 --rate 1 --chain-node {grid.Local.Chain!.Url}");
        await Wait.ForAsync("a payment", async () => await grid.BalanceAsync(_payee) > 0 || running.IsCompleted ? "paid" : null);
        await grid.Local.Chain.FundAsync(EthereumAddress.Parse(_payee).Value, 1_000_000_000_000_000_000, Cancel);

        var result = await running;

        Assert.Equal(1, result.ExitCode);
        Assert.True(result.Output.Contains("should have 0.00004 after 4 payments", StringComparison.Ordinal), result.Output + result.Error);
    }

    [Fact]
    public async Task It_fails_where_a_payment_reverts()
    {
        var chain = grid.Local.Chain!;
        await chain.CallAsync("evm_setIntervalMining", 0);
        var running = RunAsync($"{Paying} --to {_payee} --max-payments 1");
        await Wait.ForAsync("a payment", async () => running.IsCompleted || await IsPendingAsync() ? "sent" : null);
        await chain.CallAsync("anvil_setCode", _payee, "0x5f5ffd");
        await chain.CallAsync("evm_setIntervalMining", 1);

        var result = await running;

        Assert.True(result.ExitCode == 1 && result.Output.Contains("is reverted", StringComparison.Ordinal), result.Output + result.Error);

        async Task<bool> IsPendingAsync() =>
            $"{await chain.CallAsync("txpool_content")}".Contains(_payee, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task It_signs_under_rules_by_own_calls_and_with_approvals_and_tells_refusals_by_reason()
    {
        var signing = $"--mix sign=1 --from {TwoSiloGrid.Account} --real-money --max-payments 20 --callers 1 --duration 1";
        var admins = grid.Local.Ceremony.Admins.Select(admin => $" --admin {admin.CertificateFile},{admin.KeyFile}").ToList();

        var own = await RunAsync(signing);
        var approved = await RunAsync($"{signing}{admins[0]}{admins[1]} --root {grid.Local.Ceremony.RootFile}");
        var refused = await RunAsync(signing + admins[0]);

        Assert.All([own, approved], result => Assert.True(result.ExitCode == 0, result.Output + result.Error));
        Assert.Equal(1, refused.ExitCode);
        Assert.Matches(@"\d+ refused with \w+\.\w+.*; the first: ", refused.Output);
    }

    // 0.0.0.0 is no loopback address by its name, and a call that got past the guard would still stay on this machine.
    [Theory]
    [InlineData("--grid https://0.0.0.0:1", "give --allow-remote")]
    [InlineData("--grid https://127.0.0.1:1,https://0.0.0.0:1", "give --allow-remote")]
    [InlineData("--mix pay=1 --from hot", "give --real-money")]
    [InlineData("--mix pay=1 --from hot --silos 2", "--silos is for a grid that the harness starts")]
    [InlineData("--mix sign=1 --from hot", "give --real-money")]
    [InlineData("--mix sign=1 --key hot", "give --real-money")]
    [InlineData("--mix sign=1 --from hot --real-money", "--max-payments")]
    [InlineData("--mix pay=1 --from hot --amount \tall", "--amount is a number")]
    [InlineData("--mix pay=1 --from hot --real-money --max-payments 1", "--to")]
    public async Task It_loads_no_other_host_and_spends_no_real_money_unasked(string options, string message)
    {
        var result = await RunAsync(options);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    private static int Payments(CommandResult result, string figure) => (int)JsonNode.Parse(result.Output)!["payments"]![figure]!;

    private Task<CommandResult> RunAsync(string options) =>
        Command.RunAsync("env", grid.Program("VaultGrid.LoadTest", [.. options.Split(' '), "--output", _output]));
}
