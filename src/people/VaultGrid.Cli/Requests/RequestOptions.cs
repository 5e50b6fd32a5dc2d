using System.Security.Cryptography;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Json;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// Options of every command that writes a request. What they don't say is asked of the grid; with all of them no grid is needed.
/// </summary>
internal sealed class RequestOptions(string? usualPurpose = null, bool mayBeFiled = false) : OptionGroup
{
    private static readonly TimeSpan DefaultLife = TimeSpan.FromHours(24);

    public Option<string> Out { get; } =
        Inputs
            .Required(
                "--out FILE",
                mayBeFiled
                    ? "Write the request here, with the next policy beside it [default: file it with the grid]"
                    : "Where the request goes; a document that the request names goes beside the request"
            )
            .With(required: !mayBeFiled);

    public Option<string> Purpose { get; } =
        Inputs.Required("--purpose TEXT", "What the request is for, in your words").With(required: usualPurpose is null);

    public Option<TimeSpan?> Expires { get; } =
        Inputs.Span("--expires", "How long the request may be used, at most 7d [default: 24h, and as long as rules have a signature wait]");

    public Option<string?> Authorities { get; } =
        Inputs.Optional("--authorities FILE", "CA bundle whose Admin CA list number goes into the request (else the grid's)");

    /// <summary>What all actions have in common.</summary>
    /// <param name="run">The command's options.</param>
    /// <param name="delay">The longest that the key's rules have it wait once it is approved.</param>
    public async Task<RequestTerms> ReadAsync(Invocation run, TimeSpan delay = default)
    {
        if (run.IsGiven(Out))
            _ = OutputFiles.Check(run.Get(Out));
        var life = run.Get(Expires) ?? DefaultLife + delay;
        if (life > Request.LongestLife)
            throw CommandEndedException.Usage($"--expires is at most {Request.LongestLife.Days}d");
        if (life <= delay)
            run.Screen.Progress(
                $"note: the key's rules have some signatures wait {RuleSpan.Name(delay)} after their approval, and this request expires before: give a longer --expires"
            );
        var purpose = PlainText.Tidy(usualPurpose is null || run.IsGiven(Purpose) ? run.Get(Purpose) : usualPurpose);
        var fault = purpose.Length > Request.PurposeLimit ? $"it has {purpose.Length}" : PlainText.FirstUnseen(purpose);
        if (fault is not null)
            throw CommandEndedException.Usage($"--purpose is one line of at most {Request.PurposeLimit} plain characters; {fault}");

        var trusted = run.Get(Authorities) is { } path ? CertificateFile.ReadTrusted(path, run.Now) : await FromGridAsync(run);
        return NewTerms(run, trusted, life, purpose);
    }

    /// <summary>The same without options, for a purpose that was checked.</summary>
    public static async Task<RequestTerms> DefaultTermsAsync(Invocation run, string purpose) =>
        NewTerms(run, await FromGridAsync(run), DefaultLife, purpose);

    /// <summary>Writes the request and its document, and shows both as an approver will see them.</summary>
    public Report Write(Invocation run, Request request, byte[]? document) => Write(run, request, document, new ReadingContext());

    /// <summary>The same with the document in force that the request is approved under, or replaces.</summary>
    public Report Write(Invocation run, Request request, byte[]? document, byte[]? inForce) =>
        Write(run, request, document, new ReadingContext { InForce = inForce is null ? [] : [inForce] });

    /// <summary>The same with all that is known of it.</summary>
    public Report Write(Invocation run, Request request, byte[]? document, ReadingContext context)
    {
        var file = new RequestFile(RequestDocument.Of(request), document);
        RestorePins.Check(run, file);
        var path = run.Get(Out);
        if (document is not null && OutputFiles.IsStream(path))
            throw CommandEndedException.Usage("the request has a document that goes beside it: give --out the name of a file");
        var files = new OutputFiles().Add(path, file.Request.Utf8.Span);
        var documentPath = RequestFile.DocumentPath(path, request);
        if (document is not null)
            files.Add(documentPath, file.DocumentFileBytes());
        files.Write();
        InForceFile.Write(run, path, context.InForce);

        var view = new RequestView(context).WithComparisons(run, file.Request);
        var json = RequestText.Json(file, run.Now, view);
        json["file"] = path;
        if (document is not null)
            json["documentFile"] = documentPath;
        var report = new Report(json)
            .Line(document is null ? $"wrote {path}" : $"wrote {path} and {documentPath}")
            .AddAll(RequestText.Lines(file, run.Now, view));
        return report;
    }

    /// <summary>Writes the request that gives a key its next policy.</summary>
    public async Task<Report> WriteChangeAsync(
        Invocation run,
        ClusterId cluster,
        KeyTerms key,
        KeyPolicy next,
        IReadOnlyList<string>? stillListed = null
    )
    {
        var terms = await ReadAsync(run);
        var request = terms.ChangePolicy(cluster, key, next, stillListed ?? []);
        return Write(run, request, next.ToUtf8(), key.Policy.ToUtf8());
    }

    private static RequestTerms NewTerms(Invocation run, TrustedAuthorities trusted, TimeSpan life, string purpose)
    {
        var revocations = trusted.ListNumber(CertificateRole.AdminCa, null, run.Now)
            ?? throw CommandEndedException.Refused(
                new Refusal(RefusalCode.RevocationsMissing, "the bundle has no revocation list of an Admin CA in force")
            );
        return new RequestTerms(RequestId.At(run.Now, RandomNumberGenerator.GetBytes(16)), revocations, run.Now + life, purpose);
    }

    private static async Task<TrustedAuthorities> FromGridAsync(Invocation run)
    {
        if (!run.HasGrid)
            throw CommandEndedException.Usage(
                "neither --authorities nor --grid is given",
                "a request names the Admin CA's revocation list by number; give the CA bundle that has it"
            );
        if (!run.Sites.AreSeveral)
            return TrustedAuthorities.Of(await BundleAsync(run), run.Now).OrEnd("the grid's CA bundle");

        // The newest lists of more sites than may hold theirs back.
        _ = await run.Sites.AgreedAsync(async () => run.GridAuthorities.Take(await BundleAsync(run), run.Now).Refusal is null, _ => true);
        return run.GridAuthorities.Current;
    }

    public static async Task<AuthorityBundle> BundleAsync(Invocation run) =>
        AuthorityBundle.ParsePem((await run.Grid.GetAuthoritiesAsync(run.Cancellation).OrEnd()).Pem).OrEnd("the grid's CA bundle");
}

/// <summary>What requests for all actions have in common.</summary>
internal sealed record RequestTerms(RequestId Id, ulong Revocations, DateTimeOffset Expires, string Purpose)
{
    public ChangePolicyRequest ChangePolicy(ClusterId cluster, KeyTerms key, KeyPolicy next, IReadOnlyList<string> stillListed) =>
        new()
        {
            Id = Id,
            Cluster = key.Clusters?.All[0] ?? cluster,
            Clusters = key.Clusters,
            Policy = key.Policy.Hash(),
            Revocations = Revocations,
            Expires = Expires,
            Purpose = Purpose,
            Key = key.Key,
            NextPolicy = next.Hash(),
            Replaces = key.Policy.Hash(),
            Removes = stillListed is [] ? PayeeRemoval.MarksOf(key.Policy, next) : PayeeRemoval.MarksFor(key.Policy, stillListed),
        };
}
