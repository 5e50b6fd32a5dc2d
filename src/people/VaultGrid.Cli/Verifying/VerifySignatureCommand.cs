using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Verifying;

/// <summary>
/// Verifies a signature answer; with the request also that it is what was asked, with an xpub also that the key is that path's.
/// </summary>
internal sealed class VerifySignatureCommand()
    : LeafCommand("signature", "Verify a signature answer", "vaultgrid verify signature answer.json --request request.json")
{
    private readonly Argument<string> _answer = Inputs.Argument(
        "FILE",
        "The JSON of 'sign', 'key sign', 'key audit', 'request execute' or 'request status'"
    );
    private readonly Option<string?> _request = Inputs.Optional("--request FILE", "The request that the signature answers");
    private readonly Option<string?> _xpub = AccountKeyInput.Option("the signer must be below this key");
    private readonly Option<DerivationPath?> _xpubPath = Inputs.Path("Path of --xpub [default: that of the xpub's origin]", "--xpub-path");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var answer = SavedAnswer.Read(run.Get(_answer));
        var file = run.Get(_request) is { } requestPath ? RequestFile.Read(requestPath) : null;
        if (file is { Request.Request: not SignRequest })
            throw CommandEndedException.Refused(new Refusal(RefusalCode.RequestAction, $"{run.Get(_request)} asks for no signature"));

        var signed = answer.Verify(file, null).OrEnd();
        List<string> checks = signed.Ecdsa is null ? ["signature"] : ["signature over digest", "low s", "address of key"];
        if (file is not null)
            checks.Add("what the request asked");
        if (run.Get(_xpub) is { } xpub)
        {
            var account = AccountKeyInput.Read(xpub, run.Get(_xpubPath));
            var below = answer.Verify(file, account with { Path = account.Path ?? run.Need(_xpubPath, "it says where --xpub belongs") });

            // All but the key has passed already.
            signed = below.Refusal is { Code: RefusalCode.EnclaveFault } other
                ? throw CommandEndedException.Refused(
                    other with
                    {
                        Detail = $"the public key is not the one at {signed.Signed.Parts[0].Path} under this xpub",
                    }
                )
                : below.OrEnd();
            checks.Add("key of xpub and path");
        }

        var report = new Report(
            new JsonObject { ["valid"] = true, ["checked"] = new JsonArray([.. checks.Select(check => (JsonNode)check)]) }
        )
            .Line("the signature is valid")
            .Field("checked", string.Join(", ", checks))
            .Field("public key", Hex.Encode(signed.Signed.Parts[0].PublicKey.Span))
            .AddAll(SignatureText.Signers(signed))
            .WithWarnings(answer.Warnings);
        return Task.FromResult(SignatureText.Warned(run, report, signed));
    }
}
