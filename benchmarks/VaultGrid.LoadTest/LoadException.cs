namespace VaultGrid.LoadTest;

/// <summary>The grid can't be put under load.</summary>
internal sealed class LoadException(string message) : Exception(message);

/// <summary>What was asked for makes no sense.</summary>
internal sealed class UsageException(string message) : Exception(message);

internal static class Outcomes
{
    /// <exception cref="LoadException">It is a refusal.</exception>
    public static T OrEnd<T>(this Outcome<T> outcome, string what)
        where T : notnull => outcome.Is(out var value, out var refusal) ? value : throw new LoadException($"{what}: {refusal.Detail}");
}
