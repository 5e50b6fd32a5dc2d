namespace VaultGrid.Client;

/// <summary>A refusal as it travels over HTTP (RFC 9457, <c>application/problem+json</c>).</summary>
/// <param name="Type"><c>urn:vaultgrid:problem:</c> and the code.</param>
/// <param name="Title">The HTTP status in words.</param>
/// <param name="Status">The HTTP status.</param>
/// <param name="Detail">What was wrong, where, and what to do.</param>
/// <param name="Code">The stable code, such as <c>approval.quorum</c>. Decide by the code and the reason.</param>
public sealed record ProblemDetails(string Type, string Title, int Status, string Detail, string Code)
{
    /// <summary>The media type.</summary>
    public const string MediaType = "application/problem+json";

    /// <summary>What <see cref="Type"/> starts with.</summary>
    public const string TypePrefix = "urn:vaultgrid:problem:";

    /// <summary>Why, for programs: tells apart the causes that share a code. Left out where the code says all.</summary>
    public RefusalReason? Reason { get; init; }

    /// <summary>Writes a refusal under an HTTP status and that status's title.</summary>
    public static ProblemDetails Of(Refusal refusal, int status, string title)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        var code = refusal.Code.Name();
        return new(TypePrefix + code, title, status, refusal.Detail, code) { Reason = refusal.Reason };
    }
}
