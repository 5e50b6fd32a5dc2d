using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using VaultGrid.Model.Rules;

namespace VaultGrid.Sdk.Tests;

/// <summary>A grid of real processes, with its client and its administrators.</summary>
public abstract class ProcessGrid
{
    protected const string ClientName = "local";
    private const int Quorum = 2;

    protected static readonly ClusterId Cluster = new(1);

    public LocalVaultGrid Local { get; protected set; } = null!;

    /// <summary>Rules that permit what is approved, and a client's own calls up to 5 ETH or USDC.</summary>
    public static string[] RulesFor(string client) =>
        ["permit transfer", $"permit transfer each 5 ETH fee 1 ETH by {client}", $"permit transfer each 5 USDC fee 1 ETH by {client}"];

    /// <summary>The variables that <c>grid up</c> prints.</summary>
    public Dictionary<string, string?> Variables() =>
        new()
        {
            ["VAULTGRID_GRID"] = Local.Address.GetLeftPart(UriPartial.Authority),
            ["VAULTGRID_AUTHORITIES"] = Local.Ceremony.AuthoritiesFile,
            ["VAULTGRID_CLIENT_CERT"] = Local.Ceremony.ClientCertificateFile,
            ["VAULTGRID_CLIENT_KEY"] = Local.Ceremony.ClientKeyFile,
            ["VAULTGRID_PASSPHRASE_FILE"] = Local.Ceremony.PassphraseFile,
            [GridPins.Variable] = Local.Ceremony.PinsFile,
        };

    /// <summary>A host with those variables, and other settings on top.</summary>
    public HostApplicationBuilder NewHost(params (string Key, string? Value)[] settings)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(Variables());
        builder.Configuration.AddInMemoryCollection(settings.Select(setting => KeyValuePair.Create(setting.Key, setting.Value)));
        builder.Services.AddVaultGrid();
        return builder;
    }

    /// <summary>The same for a host that calls grains, and knows of no relay.</summary>
    public HostApplicationBuilder NewGrainClientHost(params (string Key, string? Value)[] settings)
    {
        var builder = NewHost(("VAULTGRID_GRID", null), ("VaultGrid:GrainClient:Connection", Local.GrainClientConnection));
        builder.Configuration.AddInMemoryCollection(settings.Select(setting => KeyValuePair.Create(setting.Key, setting.Value)));
        builder.AddVaultGridGrainClient();
        return builder;
    }

    /// <summary>The arguments of <c>env</c> that start a program of this build with those variables.</summary>
    public string[] Program(string project, params string[] arguments)
    {
        var own = Path.TrimEndingDirectorySeparator(AppContext.BaseDirectory);
        var library = Path.Combine(own, "..", "..", project, Path.GetFileName(own), project + ".dll");
        var variables = Variables().Select(variable => $"{variable.Key}={variable.Value}");
        return
        [
            .. variables,
            $"VaultGrid__GrainClient__Connection={Local.GrainClientConnection}",
            "timeout",
            "300",
            "dotnet",
            library,
            .. arguments,
        ];
    }

    /// <summary>Has a quorum of administrators approve a request.</summary>
    public async Task ApproveAsync(RequestId id)
    {
        var filed = await Wait.ForAsync("the request", async () =>
            (await Local.Client.GetRequestAsync(id, Cancel)).Is(out var found, out _) ? found : null
        );
        var request = RequestDocument.Parse(filed.Request!.Value.Span).Value;
        foreach (var approval in Local.Ceremony.Admins.Take(Quorum).Select(admin => admin.Approve(request)))
            await Local.Client.ApproveAsync(id, new(approval.Certificate, approval.Signature), Cancel).Must();
    }

    public async Task RejectAsync(RequestId request, string reason)
    {
        var filed = await Local.Client.GetRequestAsync(request, Cancel).Must();
        var rejection = Local.Ceremony.Admins[0].Reject(RequestDocument.Parse(filed.Request!.Value.Span).Value, reason);
        await Local.Client.RejectAsync(request, new(rejection.Certificate, rejection.Signature, reason), Cancel).Must();
    }

    protected KeyPolicy Policy(KeyId name, SigningAlgorithm algorithm, string path, string[] rules, string[] tokens)
    {
        Assert.True(PathPattern.TryParse(path, out var pattern));
        var named = tokens.Select(line => PolicyToken.TryParse(line, out var token) ? token : throw new FormatException(line));
        return Local.Ceremony.Policy(name, Quorum, [algorithm], [pattern]) with
        {
            Permissions = [KeyGrant.For(Local.Identity.Certificate, KeyOperations.Sign)],
            Rules = PolicyRules.Create(rules.Select(rule => PolicyRule.Understand(rule).Value), [.. named], [], []).Value,
        };
    }
}
