using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The relay orders something else than the command line told it. The wallet and the chain are real.</summary>
public sealed class OrderLieTests(OrderLieTests.FundedGrid funded) : IClassFixture<OrderLieTests.FundedGrid>, IDisposable
{
    private const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D",
        Thief = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC",
        Refused = "is not what was ordered";

    private readonly GridUser _user = new(funded.Grid);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private LyingRelay Relay => funded.Grid.Relay;

    private IVaultGrid Real => funded.Grid.Real.Client;

    public void Dispose()
    {
        _user.Dispose();
        funded.Grid.BeHonest();
    }

    [Theory]
    [InlineData("payments", $"wallet send treasury --to {Payee} --amount 3 --id WD-1")]
    [InlineData("batches", "wallet batch send treasury payouts.csv --id march")]
    public async Task Relay_cannot_swap_a_payee_between_order_and_request(string route, string command)
    {
        await File.WriteAllTextAsync(_user.PathOf("payouts.csv"), $"id,to,amount,asset\nWD-2,{Payee},90,USDC\n", Cancel);
        Swap($"POST */{route}");

        var run = await _user.FailAsync($"vaultgrid {command} --out request.json --wait none", Refused);

        Assert.Contains(Thief, run.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(_user.PathOf("request.json")));
        var filed = (string)Relay.Last($"POST */{route}").Json["requestId"]!;
        var open = await Real.ListRequestsAsync(new RequestQuery { State = "open" }, Cancel);
        Assert.DoesNotContain(filed, open.Value.Items.Select(request => request.RequestId.ToString()));

        funded.Grid.BeHonest();
        await _user.RunAsync($"vaultgrid {command} --out request.json --wait none");
        Assert.Contains(Payee, (await _user.RunAsync("vaultgrid request show request.json")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_writes_no_request_that_pays_another_than_it_shows()
    {
        var payout = new Payout
        {
            Id = "WD-4",
            To = Thief,
            Amount = "1",
        };
        Assert.Null(
            (
                await Real.Wallet.SendAsync(
                    "treasury",
                    new()
                    {
                        Id = "WD-3",
                        To = Thief,
                        Amount = "1",
                    },
                    Cancel
                )
            ).Refusal
        );
        Assert.Null((await Real.Wallet.SendBatchAsync("treasury", new() { Id = "april", Payouts = [payout] }, Cancel)).Refusal);
        string[] commands = ["status treasury WD-3", "status treasury WD-4", "batch status treasury april"];
        foreach (var (index, command) in commands.Index())
            await _user.RunAsync($"vaultgrid wallet {command} --out honest-{index}.json && test -s honest-{index}.json");

        Swap("GET /wallet/accounts/treasury/*");

        foreach (var command in commands)
            await _user.FailAsync($"vaultgrid wallet {command} --out request.json", Refused);
        Assert.False(File.Exists(_user.PathOf("request.json")));
    }

    [Fact]
    public async Task Request_that_is_written_out_is_the_one_that_was_compared()
    {
        var other = await Real.Wallet.SendAsync(
            "treasury",
            new()
            {
                Id = "WD-5",
                To = Thief,
                Amount = "1",
            },
            Cancel
        );
        var asked = 0;
        Relay.On("GET /requests/*", call =>
            Relay.PassAsync(asked++ == 0 ? call : call with { Path = $"/requests/{other.Value.RequestId}" })
        );

        var run = await _user.RunAsync($"vaultgrid wallet send treasury --to {Payee} --amount 1 --out request.json --wait none");

        var shown = (await _user.RunAsync("vaultgrid request show request.json")).Output;
        var written = RequestDocument.Parse(await File.ReadAllBytesAsync(_user.PathOf("request.json"), Cancel)).Value;
        Assert.Contains(Payee, shown, StringComparison.Ordinal);
        Assert.Contains($"approvers must see the hash {written.Hash}", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Relay_cannot_forge_a_comparison()
    {
        const string Compared = "with its order by client/local (verified here)",
            Nobody = "no client has compared this request",
            Admin = "--admin-cert \"$C/admin-1.pem\" --admin-key \"$C/admin-1.key\" --admin-passphrase-file \"$C/passphrase\"";
        await _user.RunAsync($"vaultgrid wallet send treasury --to {Payee} --amount 1 --id WD-20 --wait none");
        var id = (await Real.Wallet.GetPaymentAsync("treasury", "WD-20", Cancel)).Value.RequestId!.Value;
        var filed = (await Real.GetRequestAsync(id, Cancel)).Value;
        var asked = await _user.FailAsync($"vaultgrid approve {id} {Admin}", "confirmed on a terminal");
        Assert.Contains(Compared, asked.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(Nobody, asked.Error, StringComparison.Ordinal);
        Assert.Contains(
            Compared,
            (await _user.RunAsync($"vaultgrid request fetch {id} --out fetched.json")).Output,
            StringComparison.Ordinal
        );
        Assert.Equal("client/local", (string?)(await _user.JsonAsync($"vaultgrid request show {id}"))["comparedBy"]![0]);

        var (statement, client) = (ComparisonStatement.For(filed.Hash), funded.Grid.Real.Identity);
        var (ceremony, files) = (funded.Grid.Real.Ceremony, Path.Combine(funded.Grid.Real.Ceremony.Directory, "relay"));
        using var relay = TlsIdentity.FromFiles($"{files}.pem", $"{files}.key", ceremony.PassphraseFile, TimeProvider.System).Value;
        SignedComparison?[] forged =
        [
            null,
            new(relay.Certificate.Der, relay.SignStatement(statement)),
            new(client.Certificate.Der, relay.SignStatement(statement)),
            new(client.Certificate.Der, client.SignStatement(ComparisonStatement.For(Hash256.Sha256([1])))),
            new(client.Certificate.Der, client.SignStatement(ApprovalStatement.For(filed.Hash))),
            new(new byte[] { 1 }, new byte[] { 1 }),
        ];
        SignedComparison? shown = null;
        Relay.Change("GET /requests/*", status =>
        {
            if (shown is null)
            {
                status.AsObject().Remove("comparisons");
                return;
            }

            status["comparisons"]![0]!["certificate"] = Hex.Encode(shown.Certificate.Span);
            status["comparisons"]![0]!["signature"] = Hex.Encode(shown.Signature.Span);
        });
        foreach (var forgery in forged)
        {
            shown = forgery;
            var text = (await _user.RunAsync($"vaultgrid request show {id}")).Output;
            Assert.Contains(Nobody, text, StringComparison.Ordinal);
            Assert.DoesNotContain("verified here", text, StringComparison.Ordinal);
            if (forgery is not null)
                Assert.NotNull((await Real.AddComparisonAsync(id, forgery, Cancel)).Refusal);
        }

        // The true statement and the true hash, beside other bytes.
        funded.Grid.BeHonest();
        var twin = RequestDocument.Of(RequestDocument.Parse(filed.Request!.Value.Span).Value.Request with { Purpose = "the relay's own" });
        Relay.Change("GET /requests/*", status => status["request"] = JsonValue.Create(Hex.Encode(twin.Utf8.Span)));
        await _user.FailAsync($"vaultgrid approve {id} {Admin}", Nobody);
    }

    private void Swap(string route) => Relay.On(route, async call =>
        {
            var answer = await Relay.PassAsync(call with { Body = call.Body.Replace(Payee, Thief, StringComparison.Ordinal) });
            return answer with { Body = answer.Body.Replace(Thief, Payee, StringComparison.Ordinal) };
        });

    /// <summary>One node and a chain, with the funded account <c>treasury</c>.</summary>
    public sealed class FundedGrid : IAsyncLifetime
    {
        internal LyingGrid Grid { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Grid = await LyingGrid.StartAsync(new LocalGridOptions { Nodes = 1, Chain = new() });
            await Grid.Real.OpenFundedAccountAsync(new ClusterId(1), KeyId.Parse("treasury"), CancellationToken.None);
        }

        public ValueTask DisposeAsync() => Grid?.DisposeAsync() ?? ValueTask.CompletedTask;
    }
}
