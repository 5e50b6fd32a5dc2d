using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Hsm;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Keys;

/// <summary>Fetches an approved backup of a cluster's key, or of its part of a dealt one.</summary>
internal sealed class KeyBackupCommand : LeafCommand
{
    private readonly Argument<KeyId> _key = Inputs.KeyArgument();
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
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
        Description = "Where the backup goes",
        HelpName = "FILE",
        Required = true,
    };

    public KeyBackupCommand()
        : base(
            "backup",
            "Fetch an approved backup of a key, which a quorum of its administrators opens",
            "vaultgrid key backup treasury --cluster 1 --request backup.json --approval 1.approval --approval 2.approval --admin admin-1.pem --admin admin-2.pem --out treasury.backup"
        )
    {
        Arguments.Add(_key);
        foreach (var option in new Option[] { _cluster, _request, _approvals, _admins, _out })
            Options.Add(option);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        _ = OutputFiles.Check(run.Get(_out));
        var (cluster, keyId) = (run.Get(_cluster), run.Get(_key));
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
            ["node"] = backup.Node.ToString(),
            ["policy"] = policy.Number.ToString(CultureInfo.InvariantCulture),
            ["quorum"] = (int)backup.Quorum,
            ["hash"] = backup.Hash().ToString(),
            ["file"] = run.Get(_out),
        };
        return new Report(json).Line(
            $"wrote {run.Get(_out)}: {backup.Quorum} of {backup.Pieces.Count} administrators open it, also when they are none any more; destroy it when one of them leaves"
        );
    }
}
