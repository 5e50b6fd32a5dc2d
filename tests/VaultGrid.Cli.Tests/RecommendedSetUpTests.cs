using System.Text.RegularExpressions;
using VaultGrid.Cli.Guides;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using VaultGrid.Model.Rights;
using VaultGrid.Testing.Postgres;

namespace VaultGrid.Cli.Tests;

/// <summary>
/// The real payment of <c>make test</c>: the nodes, shared key, rules and rights of docs/operate/first-day.md, on PostgreSQL and anvil.
/// </summary>
public sealed partial class RecommendedSetUpTests
{
    private const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact, Quick]
    public async Task Client_pays_an_address_of_the_book_and_the_chain_mines_the_payment()
    {
        var described = ReadFirstDay();
        await using var database = await PostgresServer.StartAsync();
        var options = new LocalGridOptions
        {
            Inside = new SiloInside { Overrides = OnPostgres(await database.CreateDatabaseAsync("grid")) },
            Nodes = described.Nodes.Count,
            Admins = described.Administrators.Count,
            Quorum = described.Quorum,
            Chain = new() { BlockTime = TimeSpan.FromSeconds(1) },
        };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, Cancel);
        using var payouts = grid.Ceremony.Client(described.Clients.Keys.Single(), claims: null);
        await GrantRightsAsync(grid, described);
        await GenerateKeyAsync(grid, described, payouts);
        var account = await grid.OpenFundedAccountAsync(described.Clusters[0], described.Key, Cancel);
        using var client = grid.Connect(payouts, retries: 0);
        var verifier = new GridVerifier(
            client,
            GridPins.Open(grid.Ceremony.PinsFile).Value,
            new(grid.Ceremony.Trusted()),
            TimeProvider.System
        );
        var payer = (await OwnCallPayer.OpenAsync(client, payouts, account.Name, verifier, Cancel)).Value;

        var payment = (
            await payer.PayAsync(
                new PaymentOrder
                {
                    Id = "first",
                    To = Payee,
                    Amount = "0.001",
                },
                Cancel
            )
        ).Value;

        var final = await client.Wallet.WaitAsync(payment, PaymentStates.Final, null, Cancel).WaitAsync(Wait.UsualPatience, Cancel);
        Assert.Equal(PaymentStates.Final, final.Value.State);
        var received = await grid.Chain!.Client.BalanceAsync(EthereumAddress.Parse(Payee).Value, cancellationToken: Cancel);
        Assert.Equal(grid.Chain.Settings().Assets()[0].ParseAmount("0.001").Value, received.Value);
    }

    private static GridDescription ReadFirstDay()
    {
        var text = GridJson().Match(File.ReadAllText(Repository.PathOf("docs", "operate", "first-day.md"))).Groups["text"].Value;
        var today = FormattableString.Invariant($"{TimeProvider.System.GetUtcNow():yyyy-MM-dd}");
        var file = Path.GetTempFileName();
        try
        {
            File.WriteAllText(file, text.Replace("$(date -u +%F)", today, StringComparison.Ordinal));
            return GridFile.Read(file);
        }
        finally
        {
            File.Delete(file);
        }
    }

    // With LocalGridOptions.Database, silo and relay would be two more processes.
    private static Dictionary<string, string?> OnPostgres(string connection) =>
        new()
        {
            ["VaultGrid:Storage:Kind"] = "postgres",
            ["VaultGrid:Storage:Connection"] = connection,
            ["VaultGrid:Storage:Directory"] = null,
            ["VaultGrid:Membership:SiloPort"] = $"{Testing.FreePort.Take()}",
            ["VaultGrid:Membership:GatewayPort"] = "0",
        };

    // The grid's own client plays the operator.
    private static async Task GrantRightsAsync(LocalVaultGrid grid, GridDescription described)
    {
        var founding = GridRights.Founding(grid.Identity.Certificate.Identity, described.Clusters[0]);
        var inForce = (await grid.Client.GetRightsAsync(Cancel)).Value;
        var rights = GridRights.Create(inForce.Number + 1, [.. founding.Lines, .. described.Clients.Values]).Value;
        var request = new ChangeRightsRequest
        {
            Id = LocalRequests.NewId(),
            Cluster = rights.Approving,
            Policy = grid.Ceremony.AdminsPolicy.Hash(),
            Revocations = grid.Requests.Revocations,
            Expires = grid.Requests.Expires,
            Purpose = "the first rights",
            Rights = rights.Hash(),
            Replaces = inForce.Rights,
        };
        await grid.Requests.DoAsync(RequestDocument.Of(request), rights.ToUtf8(), described.Quorum, Cancel);
    }

    private static async Task GenerateKeyAsync(LocalVaultGrid grid, GridDescription described, TlsIdentity caller)
    {
        var (faulty, rules) = described.Sharing!;
        var paths = PolicyInputs.ReadPaths(described.Wallet.Paths);
        var policy = grid.Ceremony.Policy(described.Key, described.Quorum, [SigningAlgorithm.EthereumTransaction], paths) with
        {
            Permissions = [KeyGrant.For(caller.Certificate, KeyOperations.Sign)],
            Rules = rules,
        };
        await grid.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, HolderSet.Of(described.Nodes, faulty).Value, Cancel);
        await grid.SynchroniseAsync(described.Clusters[0], Cancel);
    }

    [GeneratedRegex(@"grid\.json <<END\n(?<text>.*?)\nEND", RegexOptions.Singleline)]
    private static partial Regex GridJson();
}
