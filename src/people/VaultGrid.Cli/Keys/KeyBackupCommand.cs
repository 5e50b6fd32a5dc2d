using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Keys;

/// <summary>Fetches the backup of a copied key, of a cluster's part of a dealt one, of a shared key's shares, or of a Domain.</summary>
internal sealed class KeyBackupCommand : KeyVerb
{
    private readonly KeyInput _key;
    private readonly Option<string> _request = new("--request")
    {
        Description = "The request of 'vaultgrid request new backup-key'",
        HelpName = "FILE",
        Required = true,
    };
    private readonly Option<string[]> _approvals = new("--approval")
    {
        Description = "An approval of it; given once for each",
        HelpName = "FILE",
        Required = true,
    };
    private readonly Option<string[]> _admins = PolicyAdministrators.Option();
    private readonly Option<string> _out = new("--out")
    {
        Description = "Where the backup goes; for a shared key a folder, with one file for each share",
        HelpName = "FILE",
        Required = true,
    };

    public KeyBackupCommand(string example, KeyCustody? only = null)
        : base("backup", "Fetch a key's backup, which a quorum of its administrators opens; of a Domain, its document", example, only)
    {
        _key = new KeyInput(only);
        _key.AddTo(this);
        Offer(ForClusters, [_request, _approvals]);
        Offer(ForPolicies, [_admins]);
        Offer(ForAll, [_out]);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var key = await _key.LocateAsync(run);
        if (ForClusters.Contains(key.Custody) && !run.IsGiven(_request))
            throw CommandEndedException.Usage(
                $"option '--request' is required: administrators approve each backup of a {key.Custody.Name()} key",
                $"write the request with 'vaultgrid request new backup-key {key.Name} --cluster {key.Cluster}'"
            );
        CheckOptions(run, key.Custody);

        // One request is good in all of the key's clusters, so it doesn't say which part is meant.
        if (key.Custody == KeyCustody.Dealt && _key.Reference(run) is KeyReference.Named { Cluster: null })
            throw CommandEndedException.Usage(
                $"'{key.Name}' is a dealt key, and each of its clusters backs up its own part: name one, such as {key.Cluster}/{key.Name}",
                "repeat the command for each cluster, with the same request and approvals and another --out"
            );
        return key switch
        {
            { Custody: KeyCustody.Domain } => DomainText
                .Saved(await _key.ReadDomainAsync(run), run.Get(_out))
                .Line("only the HSMs of its Trust open this document: it doesn't help if all of them are lost"),
            { Shared: { } shared } => await ShareBackups.FetchAsync(run, shared, run.Get(_admins), run.Get(_out)),
            _ => await FetchApprovedAsync(run, key.Cluster, key.Name),
        };
    }

    private async Task<Report> FetchApprovedAsync(Invocation run, ClusterId cluster, KeyId keyId)
    {
        _ = OutputFiles.Check(run.Get(_out));
        var request = RequestFile.Read(run.Get(_request)).Request;
        var approvals = run.Get(_approvals).Select(ApprovalFile.Read).Select(ApprovalFile.ForGrid).ToList();
        var key = await run.Grid.GetKeyAsync(cluster, keyId, run.Cancellation).OrEnd();
        var policy = KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd("the key's policy");
        var administrators = AdministratorList.Write(PolicyAdministrators.Order(run.Get(_admins), policy).Administrators);
        var said = await run
            .Grid.BackupKeyAsync(cluster, keyId, new ApprovedSubmission(request.Utf8, approvals, administrators), run.Cancellation)
            .OrEnd();
        var backup = ClusterKeyBackup.Parse(said.Statement.Span).OrEnd("the backup");
        if (backup.Key != key.Key)
            throw CommandEndedException.Refused(new Refusal(RefusalCode.InputMalformed, "the backup that came is of another key"));

        var writer = new WireWriter();
        SignedStatement.Write(writer, new SignedStatement(said.Statement, said.Certificate, said.Signature));
        new OutputFiles().Add(run.Get(_out), writer.Written).Write();
        var json = new JsonObject
        {
            ["key"] = key.Key.ToString(),
            ["cluster"] = cluster.ToString(),
            ["node"] = backup.Node.ToString(),
            ["policy"] = policy.Number.ToString(CultureInfo.InvariantCulture),
            ["quorum"] = (int)backup.Quorum,
            ["hash"] = backup.Hash().ToString(),
            ["file"] = run.Get(_out),
        };
        var report = new Report(json).Line(
            $"wrote {run.Get(_out)}: {backup.Quorum} of {backup.Pieces.Count} administrators open it, also when they are none any more; destroy it when one of them leaves"
        );
        return key.Threshold is { } dealt
            ? report.Line(
                $"this is only the part of cluster {cluster}: signing needs {dealt.Needed} of clusters {string.Join(", ", dealt.Clusters)}, so back up the others too"
            )
            : report;
    }
}
