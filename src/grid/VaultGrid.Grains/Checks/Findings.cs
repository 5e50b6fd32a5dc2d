namespace VaultGrid.Grains.Checks;

/// <summary>Makes the findings of checks.</summary>
internal static class Findings
{
    /// <summary>After so long, even a wait for people or for finality deserves a look.</summary>
    public static readonly TimeSpan LongestNormalWait = TimeSpan.FromHours(6);

    public static CheckFinding Ok(string subject, string cause) => new(CheckLevel.Ok, subject, cause, WayOut: null);

    public static CheckFinding Warning(string subject, string cause, string wayOut) => new(CheckLevel.Warning, subject, cause, wayOut);

    public static CheckFinding Failed(string subject, string cause, string wayOut) => new(CheckLevel.Failed, subject, cause, wayOut);

    public static CheckFinding Unchecked(string subject, string cause, string wayOut) => new(CheckLevel.Unchecked, subject, cause, wayOut);

    /// <summary>A silo or an enclave has told nothing of its machine.</summary>
    public static CheckFinding Silent(string subject, Refused problem) =>
        problem.ToRefusal().Code == RefusalCode.InputUnsupported
            ? Unchecked(subject, "too old a version to tell", "upgrade silos, relays and enclaves, in that order")
            : Unchecked(subject, "no answer", "start it, and read its log");

    public static CheckFinding OfAccount(CheckLevel status, string account, string cause, string wayOut) =>
        new(status, $"account {account}", cause, wayOut) { Account = account };

    /// <summary>A finding that concerns every account on the chain of <paramref name="first"/>.</summary>
    public static CheckFinding OfChain(CheckLevel status, WalletAccount first, string cause, string? wayOut = null) =>
        new(status, $"chain {first.Chain}", cause, wayOut) { Account = first.Name, Chain = first.Chain };

    /// <summary>A time in its largest unit that still shows at least two.</summary>
    public static string InWords(this TimeSpan time) =>
        time switch
        {
            { TotalDays: >= 2 } => $"{(long)time.TotalDays} days",
            { TotalHours: >= 2 } => $"{(long)time.TotalHours} hours",
            _ => $"{(long)time.TotalMinutes} min",
        };
}
