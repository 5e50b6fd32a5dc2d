namespace VaultGrid;

/// <summary>What it takes for a refused call to succeed. New refusal reasons may appear, but these four values stay.</summary>
public static class Remedies
{
    /// <summary>Repeating the same call soon may succeed.</summary>
    public const string Retry = "retry";

    /// <summary>The same call may succeed later: in minutes or hours.</summary>
    public const string Time = "time";

    /// <summary>A person must act before the same call can succeed.</summary>
    public const string Person = "person";

    /// <summary>Only a different call can succeed.</summary>
    public const string Nothing = "nothing";
}
