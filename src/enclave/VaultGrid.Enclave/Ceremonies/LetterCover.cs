namespace VaultGrid.Enclave;

/// <summary>
/// The freezes that stand in the clear before a sealed part of a share. The seal covers them, so whoever removes them spoils the letter,
/// and no new holder gets a share of a frozen key without its freezes. A letter without freezes has no cover.
/// </summary>
internal static class LetterCover
{
    // As long as the name of a session key, which stands here otherwise: an earlier enclave takes the letter for a lost one.
    private static readonly Hash256 Tag = Hash256.Of("frozen-letter", []);

    /// <summary>The cover of the letters that this enclave sends now.</summary>
    public static byte[] For(LiveCeremony ceremony, VaultState state)
    {
        if (!IsUsedIn(ceremony) || state.FreezesOf(ceremony.Key) is not { IsEmpty: false } freezes)
            return [];
        var writer = new WireWriter().Hash(Tag);
        FreezeSet.Write(writer, freezes.Fitting());
        return writer.ToArray();
    }

    /// <summary>The freezes before a letter, unverified, and how many bytes they take.</summary>
    public static (FreezeSet Freezes, int Length) Read(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        if (reader.Hash() != Tag)
            return (FreezeSet.None, 0);
        var freezes = FreezeSet.Read(ref reader);
        return reader.Failed ? (FreezeSet.None, 0) : (freezes, body.Length - reader.Rest().Length);
    }

    /// <summary>Stores the freezes that came, before any letter is opened. False ones are passed over: a member may lie.</summary>
    /// <returns>A refusal while a step waits for witnesses; the call is then made again.</returns>
    public static Refusal? Take(
        IEnumerable<CeremonyMessage> messages,
        LiveCeremony ceremony,
        Func<PolicyChain?> findPolicies,
        CallContext context
    )
    {
        if (!IsUsedIn(ceremony))
            return null;
        foreach (var freeze in messages.SelectMany(message => Read(message.Body.Span).Freezes.OfKey(ceremony.Key).All).Distinct())
        {
            if (findPolicies() is not { } policies)
                break;
            var stored = context.Change<Done>(state =>
                FreezeIntake.Take(freeze, policies, state).Is(out var step, out _) ? step : new Step<Done>(state, default)
            );
            if (stored.Refusal is not null || context.LeftWaiting is not null)
                return stored.Refusal ?? SealedVault.Waits();
        }

        return null;
    }

    // A refresh gives nobody a first share.
    private static bool IsUsedIn(LiveCeremony ceremony) => ceremony.Plan.Kind != CeremonyKind.Refresh;
}
