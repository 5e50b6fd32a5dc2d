using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor;

/// <summary>One thing that a check saw, or could not see.</summary>
/// <param name="Verdict">How bad it is.</param>
/// <param name="Subject">What it is about, such as <c>node 1/2</c>.</param>
/// <param name="Cause">What was found. Subjects with the same cause share a line, so it names none of them.</param>
/// <param name="WayOut">What to do; null where all is well.</param>
internal sealed record Finding(Verdict Verdict, string Subject, string Cause, string? WayOut = null)
{
    /// <summary>A listing leaves out what its caller may not see, and doesn't say so.</summary>
    public static readonly Finding Hidden = Unchecked(
        "this client",
        "no right to see the whole grid",
        "call with a certificate that has 'see' on 'grid'; 'vaultgrid rights show' lists this one's grants"
    );

    public Source Source { get; init; } = Source.Grid;

    public static Finding Ok(string subject, string cause) => new(Verdict.Ok, subject, cause);

    public static Finding Warning(string subject, string cause, string wayOut) => new(Verdict.Warning, subject, cause, wayOut);

    public static Finding Failed(string subject, string cause, string wayOut) => new(Verdict.Failed, subject, cause, wayOut);

    public static Finding Unchecked(string subject, string cause, string wayOut) => new(Verdict.Unchecked, subject, cause, wayOut);

    public static Finding Unchecked(string subject, Refusal refusal) => Unchecked(subject, Problem.Of(refusal));

    /// <summary>The grid didn't answer the question about this subject.</summary>
    public static Finding Unchecked(string subject, Problem problem) =>
        (RefusalCodes.TryParse(problem.Code, out var code) ? code : default(RefusalCode?)) switch
        {
            RefusalCode.CallerRefused => Hidden,
            RefusalCode.InputUnsupported or RefusalCode.ResourceUnknown => Unchecked(
                subject,
                "too old a version to tell",
                "upgrade silos, relays and enclaves, in that order (docs/operate/upgrade.md)"
            ),
            RefusalCode.EnclaveDetached => Unchecked(subject, "no answer", "start the enclave, and the silo that it is attached to"),
            _ => Unchecked(subject, problem.Detail, Hints.For(problem) ?? "try again"),
        };

    /// <summary>What a node last reported says nothing of it now.</summary>
    public static Finding Down(NodeId node) => Unchecked($"node {node}", new Refusal(RefusalCode.EnclaveDetached, "it is down"));

    /// <summary>What a check of the grid's own has found. A status that a later release adds is a warning.</summary>
    public static Finding Of(CheckStatus found)
    {
        var verdict = found.Status switch
        {
            "ok" => Verdict.Ok,
            "unchecked" => Verdict.Unchecked,
            "failed" => Verdict.Failed,
            _ => Verdict.Warning,
        };
        return new(verdict, found.Subject, found.Cause, verdict == Verdict.Ok ? null : found.WayOut ?? "read the silos' logs");
    }

    /// <summary>Judges an answer. A refusal is a finding too.</summary>
    public static IEnumerable<Finding> Of<T>(string subject, Outcome<T> answer, Func<T, IEnumerable<Finding>> judge)
        where T : notnull => answer.Is(out var value, out var refusal) ? judge(value) : [Unchecked(subject, refusal)];

    public Finding From(Source source) => this with { Source = source };
}

/// <summary>From best to worst.</summary>
internal enum Verdict
{
    Ok,
    Unchecked,
    Warning,
    Failed,
}

/// <summary>Whose word a finding is, from weakest to strongest.</summary>
internal enum Source
{
    /// <summary>A hostile relay, silo or host can make it up.</summary>
    Grid,

    /// <summary>Signed by a member, under the client's pins.</summary>
    Verified,

    /// <summary>Seen on this machine.</summary>
    Local,
}
