using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>Signs with a key of any custody, through the SDK's key handle alone.</summary>
internal sealed class KeySignCommand : LeafCommand
{
    private readonly KeyInput _key = new();
    private readonly SignInputOptions _input = new();
    private readonly RequestOptions _request = new();
    private readonly Option<string?> _resume = Inputs.Optional(
        "--resume FILE",
        "The request that --purpose wrote: signs if the request has enough approvals, else ends with exit code 1"
    );

    public KeySignCommand()
        : base(
            "sign",
            "Sign with a key by a call of your own, or file a request for the key's administrators",
            "vaultgrid key sign vault --message 'hello'\n"
                + "vaultgrid key sign treasury --transaction payout.json --path \"m/44'/60'/0'/0/0\" --purpose 'invoice 17' --out request.json\n"
                + "vaultgrid key sign treasury --resume request.json"
        )
    {
        (_request.Purpose.Required, _request.Out.Required) = (false, false);
        _request.Purpose.Description = "Files a request for approval with this purpose, in place of a call of your own";
        _request.Out.Description = "Where the signature, the signed transaction or the PSBT goes, in binary; with --purpose, the request";
        Omit(_request.Authorities);
        ListLast(_request.Out);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        Check(run);
        var (key, file) = (await OpenAsync(run), run.IsGiven(_request.Out) ? run.Get(_request.Out) : null);
        if (key.Description.Custody is KeyCustody.Copied or KeyCustody.Dealt && !run.IsGiven(_request.Purpose))
            _ = run.PinsOrWarn();
        if (run.Get(_resume) is { } request)
            return SignResultText.Report(key.Description, await key.ResumeAsync(InputFile.Utf8(request), run.Cancellation).OrEnd(), file);

        var input = _input.Read(run, key.Description);
        if (!run.IsGiven(_request.Purpose))
            return SignResultText.Report(
                key.Description,
                await key.SignAsync(input, Authorisation.OwnCall, run.Cancellation).OrEnd(),
                file
            );

        var approvals = new Authorisation.Approvals(Model.Json.PlainText.Tidy(run.Get(_request.Purpose)), run.Get(_request.Expires));
        var pending = (SignResult.AwaitingApproval)await key.SignAsync(input, approvals, run.Cancellation).OrEnd();
        var filed = RequestDocument.Parse(pending.Request.Span).Value.Request;
        var document = filed.NamedDocument() is null ? null : input.Data.ToArray();
        var report = _request.Write(run, filed, document, key.Description.Policy?.ToUtf8());

        // Says where it went: approvers' lists show only their home site's requests.
        if (run.Sites.AreSeveral && key.Description.Reference is KeyReference.Shared)
            _ = await FiledRequests.AllAsync(run, filed.Id);
        report.Json["state"] = SignResultText.Awaiting;
        return report.Line(
            $"next: 'vaultgrid approve {file} --submit' by the administrators, then 'vaultgrid key sign {key.Description.Reference} --resume {file}'"
        );
    }

    private void Check(Invocation run)
    {
        if (!run.IsGiven(_resume))
            _input.Check(run, instead: _resume);
        else if (_input.All.Append(_request.Purpose).FirstOrDefault(run.IsGiven) is { } other)
            throw CommandEndedException.Usage($"--resume takes no {other.Name}: the request says what is signed");
        if (run.IsGiven(_request.Expires) && !run.IsGiven(_request.Purpose))
            throw CommandEndedException.Usage("--expires is for a request: give --purpose too");
        if (run.IsGiven(_request.Out))
            _ = OutputFiles.Check(run.Get(_request.Out));
        else if (run.IsGiven(_request.Purpose))
            throw CommandEndedException.Usage("--purpose needs --out, the file for the request");
    }

    private async Task<IKey> OpenAsync(Invocation run)
    {
        if (_key.Reference(run) is { } reference)
            return await run.Keys.OpenAsync(reference, run.Cancellation).OrEnd();

        // A Domain's file pins its master keys, which its id doesn't.
        var saved = (await _key.ReadDomainAsync(run)).Keys;
        var key = await run.Keys.OpenAsync(new KeyReference.OfDomain(saved.Id), run.Cancellation).OrEnd();
        var served = await key.GetPublicKeyAsync(DerivationPath.Master, run.Cancellation).OrEnd();
        return saved.Masters.Any(master => PublicBytes.Equal(master.Public.Span, served.Bytes.Span))
            ? key
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.DomainInvalid, $"the grid serves Domain {saved.Id} with a master key that the file doesn't have")
            );
    }
}
