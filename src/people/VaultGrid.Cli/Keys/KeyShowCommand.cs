using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

internal sealed class KeyShowCommand : ExistingKeyVerb
{
    private readonly Option<string?> _out = Inputs.Optional("--out FILE", "Where its document goes");

    public KeyShowCommand(string example, KeyCustody? only = null)
        : base("show", "Show a key, who holds the key, and the policy in force", example, only) => Offer([KeyCustody.Domain], [_out]);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var key = await Key.LocateAsync(run);
        CheckOptions(run, key.Custody);
        var report = await DescribeAsync(run, key);
        return key.Custody == KeyCustody.Domain ? report : await BackupHistoryText.AddAsync(run, report, key);
    }

    private async Task<Report> DescribeAsync(Invocation run, LocatedKey key)
    {
        // With --cluster, a shared key has always been shown as that cluster reports it.
        if (
            key.Shared is not null
            && Key.HasClusterOption(run)
            && Key.Reference(run) is KeyReference.Named { Cluster: { } cluster }
            && (await run.Grid.GetKeyAsync(cluster, key.Name, run.Cancellation)).Is(out var reported, out _)
        )
            return await ShowAsync(run, cluster, key.Name, reported);
        return key switch
        {
            { Custody: KeyCustody.Domain } => await ShowDomainAsync(run),
            { Shared: { } shared } => await ShowAsync(run, key.Cluster, shared),
            _ => await ShowAsync(run, key.Cluster, key.Name, await run.Grid.GetKeyAsync(key.Cluster, key.Name, run.Cancellation).OrEnd()),
        };
    }

    private static async Task<Report> ShowAsync(Invocation run, ClusterId cluster, KeyId name, KeyStatus key)
    {
        if (run.VerifierOrWarn() is { } verifier)
            _ = await verifier.VerifyKeyAsync(cluster, name, key, run.Cancellation).OrEnd();
        return await KnownFreezes.AddAsync(run, KeyText.Report(key), cluster, key.Key, key.PolicyDocument);
    }

    private static async Task<Report> ShowAsync(Invocation run, ClusterId cluster, SharedKeyStatus told)
    {
        // First, since too many silent holders leave nothing to verify.
        await KeySafetyText.WarnOfSilenceAsync(run, told);
        var key = await SharedKeyLookup.VerifiedAsync(run, told);
        return await KnownFreezes.AddAsync(run, HsmText.Key(key), cluster, key.Key, key.PolicyDocument);
    }

    // A document doesn't know that its Domain is retired; only the grid does, and a file is shown without one.
    private async Task<Report> ShowDomainAsync(Invocation run)
    {
        var domain = await Key.ReadDomainAsync(run);
        var report = DomainText.Saved(domain, run.Get(_out));
        if (Key.Reference(run) is not KeyReference.OfDomain)
            return report;
        var status = await run.Trusts.GetDomainAsync(domain.Keys.Id, run.Cancellation).OrEnd();
        report.Json["retired"] = status.Retired;
        return status.Retired ? report.Field("state", "retired: the grid serves it no more") : report;
    }
}
