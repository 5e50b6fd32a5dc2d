namespace VaultGrid.Model.Effects;

/// <summary>Tells a call or message whose effect isn't certain. Rules see a call; people see what it resembles.</summary>
internal static class UnreadCall
{
    /// <summary>The words that mark such an effect.</summary>
    public const string Unknown = "nobody can say here what it does";

    private const int MostGuessLength = 6000;
    private const string Perhaps = "if it does what it looks like";

    /// <summary>Tells the effect.</summary>
    /// <param name="call">The call.</param>
    /// <param name="text">The effect's first sentence.</param>
    /// <param name="guess">Reads the call by its looks; false where it looks like nothing.</param>
    public static void Tell(Call call, string text, Func<Call, bool>? guess = null)
    {
        // Guesses within a guess share its list and its limit: parts that overlap would otherwise multiply the work at every level.
        if (call.List.IsGuess)
        {
            if (guess?.Invoke(call) != true)
                call.Unread(text + CallText.Content(call.Data.Span));
            return;
        }

        var guesses = call.List.ForGuesses();
        if (guess?.Invoke(call with { List = guesses }) != true)
        {
            call.Unread(text + CallText.Content(call.Data.Span));
            AllowanceSigns.WarnOf(call);
            return;
        }

        var effects = guesses.ToImmutable();
        var looks = string.Join("; ", effects.Select(effect => effect.Text));
        call.Unread($"{text}. It looks like this: {(looks.Length <= MostGuessLength ? looks : $"{looks[..MostGuessLength]}... and more")}");
        foreach (var warning in guesses.Warnings)
            call.List.Warn($"{Perhaps}: {warning}");

        // An unlimited allowance has brought its own warning.
        foreach (var effect in effects.Where(effect => effect is { Kind: EffectKind.Allowance, Amount: not null }))
            call.List.Warn($"{Perhaps}, it is an allowance: {effect.Text}");
        if (effects.Any(effect => effect.Kind is EffectKind.Call or EffectKind.Delegation))
            AllowanceSigns.WarnOf(call);
    }
}
