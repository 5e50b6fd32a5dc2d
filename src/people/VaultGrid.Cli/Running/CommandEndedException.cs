namespace VaultGrid.Cli.Running;

/// <summary>
/// Ends a command with an error line. A command is one attempt that stops at its first refusal, so outcomes become this at their first use
/// and are printed in one place (<see cref="LeafCommand"/>).
/// </summary>
internal sealed class CommandEndedException(ExitCode exit, string code, string detail, string? hint = null) : Exception(detail)
{
    public ExitCode Exit { get; } = exit;

    /// <summary>The stable code: a refusal's name, or <c>usage</c>.</summary>
    public string Code { get; } = code;

    public string? Hint { get; } = hint;

    /// <summary>The refusal that ended the command, with its reason; null for errors of the command line itself.</summary>
    public Refusal? Refusal { get; private init; }

    public static CommandEndedException Usage(string detail, string? hint = null) => new(ExitCode.Usage, "usage", detail, hint);

    public static CommandEndedException Unverified(string why) => Refused(RefusalCode.GridUnverified.Name(), $"not verified: {why}");

    public static CommandEndedException Refused(Refusal refusal)
    {
        var isUnreachable = refusal.Code is RefusalCode.GridUnavailable or RefusalCode.ChainUnavailable or RefusalCode.DpkUnreachable;
        var exit = isUnreachable ? ExitCode.Unreachable : ExitCode.Refused;
        return new(exit, refusal.Code.Name(), refusal.Detail, Hints.For(refusal)) { Refusal = refusal };
    }

    public static CommandEndedException Refused(string code, string detail, RefusalReason? reason = null) =>
        RefusalCodes.TryParse(code, out var known)
            ? Refused(new Refusal(known, detail) { Reason = reason })
            : new(ExitCode.Refused, code, detail);
}
