namespace VaultGrid.Enclave;

/// <summary>
/// Tells an enclave that was away where it stands, by a voucher: f + 1 shares of a later version have signed which policy is in force
/// under that version (Enclave/SPEC.md, "Restores").
/// </summary>
internal sealed class VouchedOrder(SettledHistory settled)
{
    /// <summary>The key's history under a later version; null where no voucher shows that this enclave is behind.</summary>
    /// <param name="call">Brings the version.</param>
    /// <param name="key">The key as it stands here.</param>
    /// <param name="isBacked">True where this site approved the version's restore, or more than f known holders voted for it.</param>
    public SharedHistory? HistoryUnder(LearnVersionCall call, VaultKey key, bool isBacked)
    {
        if (call is not { Voucher: { } voucher, Evidence: { } told, Certified.Version: var version })
            return null;
        var isCovered = voucher.Version.Hash() == version.Hash() || (isBacked && voucher.Version.Number > version.Number);
        if (!isCovered || settled.Vouched(told, voucher, key.Birth) is not { } vouched)
            return null;
        if (settled.Continue(key, vouched) is { } continued)
            return continued;

        // The restore missed this enclave's policy, and the quorum has enacted another since. Its number never goes back.
        return isBacked && settled.Begin(vouched) is { } rival && rival.Policies.Current.Number >= key.Policies.Current.Number
            ? rival
            : null;
    }
}
