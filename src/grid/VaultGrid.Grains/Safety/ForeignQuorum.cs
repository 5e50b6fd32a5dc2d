namespace VaultGrid.Grains.Safety;

/// <summary>
/// A key from other CAs takes no approval until these CAs have certified its administrators, and so isn't safe. Other keys aren't judged
/// so, because the grid doesn't hear of every certificate.
/// </summary>
internal static class ForeignQuorum
{
    private const string Remedy =
        "have the same keys certified with 'vaultgrid ca issue', then run 'ca routine' and 'grid routine' (docs/operate/recovery.md)";

    /// <summary>The verdict on a key, corrected if the grid knows certificates of too few of this policy's administrators.</summary>
    public static async Task<KeySafety> JudgeAsync(
        KeySafety key,
        ReadOnlyMemory<byte> foreignPolicy,
        IGrainFactory grains,
        CancellationToken cancellationToken
    )
    {
        if (foreignPolicy.IsEmpty || key.State == KeySafety.Missing)
            return key;
        var policy = KeyPolicy.Parse(foreignPolicy.Span).Value;
        var register = grains.GetGrain<IExpiryGrain>(IGridGrain.Key);
        var known = await Task.WhenAll(policy.Admins.Select(admin => register.FetchAsync(admin.Key, admin.Identity, cancellationToken)));
        var lacking = policy.Admins.Where((_, place) => known[place].Value is null).Select(admin => admin.Identity).ToList();
        if (policy.Admins.Length - lacking.Count >= policy.Quorum)
            return key;
        var cause = $"it comes from other CAs, and the grid knows no certificate of {string.Join(", ", lacking)}";
        return key with
        {
            State = KeySafety.AtRisk,
            HoldersSummary = $"its quorum can't approve: {cause}; {key.HoldersSummary}",
            HoldersRemedy = key.HoldersRemedy is { } other ? $"{Remedy}; {other}" : Remedy,
        };
    }
}
