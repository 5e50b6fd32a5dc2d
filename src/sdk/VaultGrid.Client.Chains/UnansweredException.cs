namespace VaultGrid.Client;

/// <summary>The backend's nodes fail. It ends a check at any depth, and never leaves <see cref="EventVerifier"/>.</summary>
#pragma warning disable CA1032, CA1064 // It has no meaning without its refusal, and no caller sees it.
internal sealed class UnansweredException(Refusal refusal) : Exception(refusal.ToString());
#pragma warning restore CA1032, CA1064

internal static class NodeAnswers
{
    /// <exception cref="UnansweredException">The call was refused.</exception>
    public static async Task<T> Answer<T>(this Task<Outcome<T>> call)
        where T : notnull => (await call).Is(out var answer, out var refusal) ? answer : throw new UnansweredException(refusal);
}
