namespace VaultGrid.Sdk.Tests;

/// <summary>The program with which the SDK's page begins.</summary>
public sealed class FirstPaymentTests(WalletGrid grid)
{
    private const string Sample = "VaultGrid.FirstPayment";

    [Fact]
    public async Task The_page_begins_with_the_sample_of_ten_lines()
    {
        var program = await File.ReadAllTextAsync(Repository.PathOf("samples", Sample, "Program.cs"), Cancel);
        var page = await File.ReadAllTextAsync(Repository.PathOf("src", "sdk", "VaultGrid.Client", "README.md"), Cancel);
        Assert.Equal("csharp\n" + program, page.Split("```")[1]);
        Assert.InRange(program.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length, 1, 10);
    }

    [Fact]
    public async Task The_sample_pays_once_it_is_approved()
    {
        var running = Command.RunAsync("env", grid.Program(Sample), grid.Local.Ceremony.Directory);

        var payment = await Wait.ForAsync("the order", async () =>
        {
            if (running.IsCompleted)
                Assert.Fail((await running).Error);
            return (await grid.Local.Client.Wallet.GetPaymentAsync(WalletGrid.Treasury, "WD-1001", Cancel)).Is(out var found, out _)
                ? found
                : null;
        });
        await grid.ApproveAsync(payment.RequestId!.Value);
        var result = await Wait.ForAsync("its end", async () =>
        {
            await grid.Local.Chain!.MineAsync(1, Cancel);
            return running.IsCompleted ? await running : null;
        });
        Assert.True(result.Output.Contains("WD-1001 is final: 0x", StringComparison.Ordinal), result.Output + result.Error);
    }
}
