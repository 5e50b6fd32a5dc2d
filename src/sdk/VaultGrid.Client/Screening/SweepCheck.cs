namespace VaultGrid.Client;

/// <summary>A screener's check of a sweep. It believes the sheet, which enclaves make anew, signatures, and its own book.</summary>
internal static class SweepCheck
{
    /// <summary>Why the screener must not clear a sheet. Null where it is no sweep, or one that is now in the book.</summary>
    public static Refusal? Admit(ScreeningSheet sheet, SweepEvidence? evidence, SweepBook book)
    {
        if (SweepMark.Of(sheet) is not { } mark)
            return null;
        if (evidence is null || Hash256.Of("policy", evidence.Policy.Span) != mark.Policy)
            return new Refusal(RefusalCode.GridUnverified, "the grid doesn't show the policy that the sweep names");
        if (!KeyPolicy.Parse(evidence.Policy.Span).Is(out var policy, out var refusal))
            return refusal;

        var sweep = sheet with { Uses = sheet.Uses[..^1] };
        if (SweepClearance.CoverOf(sweep, policy, evidence.Deposits) is not { } cover)
            return new Refusal(RefusalCode.GridUnverified, "the sweep is no plain transfer of deposits that were cleared or released");

        // The chain itself lets a coin be spent once.
        return SweepClearance.NonceOf(sweep) is { } nonce ? book.Enter(sweep, nonce, cover) : null;
    }
}
