using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Keys;

/// <summary>Fetches the backup of a copied key, of a cluster's part of a dealt one, of a shared key's shares, or of a Domain.</summary>
internal sealed class KeyBackupCommand : ExistingKeyVerb
{
    private readonly BackupRecipientOptions _recipients = new();
    private readonly Option<bool> _allSites = Inputs.Flag("--all-sites", "Fetch the shares of every site in --grid, not only the first's");
    private readonly Option<string> _out = Inputs.Required(
        "--out FILE",
        "Where the backup goes; for a shared key a folder, with a file for each share"
    );

    public KeyBackupCommand(string example, KeyCustody? only = null)
        : base("backup", "Fetch a key's backup, which a quorum of the key's administrators opens; of a Domain, the document", example, only)
    {
        Offer(ForPolicies, [_recipients.Request, _recipients.Approvals], needs: ForClusters);
        Offer(ForPolicies, [_recipients.Admins, _recipients.Recovery]);
        Offer([KeyCustody.Shared], [_allSites]);
        Offer(ForAll, [_out]);
        if (only is not null)
            return;
        Subcommands.Add(new BackupVerifyCommand());
        Subcommands.Add(new BackupUpdateCommand());
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var key = await Key.LocateAsync(run);
        if (ForClusters.Contains(key.Custody) && !run.IsGiven(_recipients.Request))
            throw CommandEndedException.Usage(
                $"option '--request' is required: administrators approve each backup of a {key.Custody.Name()} key",
                $"write the request with 'vaultgrid request new backup-key {key.Name} --cluster {key.Cluster}'"
            );
        CheckOptions(run, key.Custody);

        // One request is good in all of the key's clusters, so it doesn't say which part is meant.
        if (key.Custody == KeyCustody.Dealt && Key.Reference(run) is KeyReference.Named { Cluster: null })
            throw CommandEndedException.Usage(
                $"'{key.Name}' is a dealt key, and each of its clusters backs up its own part: name one, such as {key.Cluster}/{key.Name}",
                "repeat the command for each cluster, with the same request and approvals and another --out"
            );
        return key switch
        {
            { Custody: KeyCustody.Domain } => DomainText
                .Saved(await Key.ReadDomainAsync(run), run.Get(_out))
                .Line("only the nodes of its Trust open this document: it doesn't help if all of them are lost"),
            { Shared: { } shared } => await ShareBackups.FetchAsync(run, shared, _recipients, run.Get(_out), run.Get(_allSites)),
            _ => await FetchApprovedAsync(run, key.Cluster, key.Name),
        };
    }

    private async Task<Report> FetchApprovedAsync(Invocation run, ClusterId cluster, KeyId keyId)
    {
        _ = OutputFiles.Check(run.Get(_out));
        var key = await run.Grid.GetKeyAsync(cluster, keyId, run.Cancellation).OrEnd();
        var policy = KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd("the key's policy");
        var recipients = _recipients.Read(run, policy);
        var submission = recipients.Order.Approved! with { Document = AdministratorList.Write(recipients.Order.Administrators) };
        var said = await run.Grid.BackupKeyAsync(cluster, keyId, submission, run.Cancellation).OrEnd();
        var backup = ClusterKeyBackup.Parse(said.Statement.Span).OrEnd("the backup");

        // The grid could answer with a real backup of another key, or of another cluster's part, which would pass every test.
        var asked = ClusterKeyBackup.Header(cluster, recipients.Request!.Key, recipients.Request.Replaces);
        if (backup.Key != key.Key || !PublicBytes.Equal(backup.Header(), asked))
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.InputMalformed, "the backup that came is of another key, cluster or policy than was asked for")
            );
        await NodeSignature.CheckAsync(run, said, backup.Node, "the backup");
        recipients.Check(backup.Pieces);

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
        run.Screen.Progress("note: it is untested until 'vaultgrid key backup verify' has opened it");
        return key.Threshold is { } dealt
            ? report.Line(
                $"this is only the part of cluster {cluster}: signing needs {dealt.Needed} of clusters {string.Join(", ", dealt.Clusters)}, so back up the others too"
            )
            : report;
    }
}
