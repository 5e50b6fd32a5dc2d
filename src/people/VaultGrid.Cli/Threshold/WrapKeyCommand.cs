using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Pins;
using VaultGrid.Dealing;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Threshold;

/// <summary>Fetches a node's wrap key, to be carried to the dealer.</summary>
internal sealed class WrapKeyCommand()
    : LeafCommand(
        "wrap-key",
        "Fetch a node's wrap key for a key that will be dealt; the same until the import",
        "vaultgrid threshold wrap-key 1/1 --key shared --out wrap-1.json"
    )
{
    private readonly Argument<NodeId> _node = Inputs.NodeArgument();
    private readonly Option<KeyId> _key = new("--key")
    {
        Description = "Name that the key will have",
        HelpName = "KEY",
        Required = true,
        CustomParser = result => KeyId.TryParse(result.Tokens[0].Value, out var key) ? key : Wrong(result),
    };

    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the wrap key goes");

    private readonly Option<string?> _challenge = Inputs.Optional(
        "--challenge TEXT",
        "A text that the dealer chose just now: a TEE's evidence is made over this text"
    );

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var path = OutputFiles.Check(run.Get(_out));
        var (node, key) = (run.Get(_node), run.Get(_key));
        var answer = await run.Grid.GetWrapKeyAsync(node, key, run.Cancellation).OrEnd();

        // A silo carried it. The dealer verifies the signature and the certificate; what is plainly another node's or key's is not even
        // written.
        var said = new SignedStatement(answer.Statement, answer.Certificate, answer.Signature);
        var statement = WrapKeyStatement.Parse(said.Statement.Span).OrEnd("the node's wrap key");
        if (statement.Node != node || statement.KeyId != key)
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.JoinMismatch, $"the answer is the wrap key of node {statement.Node} for '{statement.KeyId}'")
            );

        // This also brings the pins up to date, which go to the dealer with the wrap key.
        await NamedDevice.CheckAsync(run, node, RoleCertificate.Parse(said.Certificate.Span).OrEnd("the node's certificate"));
        new OutputFiles().Add(path, WrapKeyFile.ToText(said, await AttestationAsync(run, node))).Write();

        return new Report(
            new JsonObject
            {
                ["node"] = node.ToString(),
                ["key"] = key.ToString(),
                ["hash"] = statement.Hash().ToString(),
                ["made"] = UtcTime.Format(statement.Made),
                ["file"] = path,
            }
        ).Line($"wrote {path}").Field("node", node).Field("for key", key).Field("wrap key hash", statement.Hash()).Field("made", UtcTime.Format(statement.Made)).Line("next: carry it to the dealer's machine, for 'vaultgrid key create --custody dealt' or 'key move'");
    }

    // Only where the pins demand evidence, so that other files stay as older dealers read them.
    private async Task<SignedStatement?> AttestationAsync(Invocation run, NodeId node)
    {
        if (!run.IsGiven(_challenge) && run.Pins?.Current.DemandsOn(node.Cluster) is null or [])
            return null;
        var answer = await run.Grid.AttestNodeAsync(node, WrapKeyEvidence.Nonce(run.Get(_challenge) ?? ""), run.Cancellation).OrEnd();
        return new SignedStatement(answer.Statement, answer.Certificate, answer.Signature);
    }

    private static KeyId Wrong(System.CommandLine.Parsing.ArgumentResult result)
    {
        result.AddError($"'{result.Tokens[0].Value}' is not a key's name: 1 to 64 of a-z, 0-9 and '-', starting with a letter");
        return default;
    }
}
