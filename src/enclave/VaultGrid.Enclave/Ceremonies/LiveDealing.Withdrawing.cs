using VaultGrid.Protocols.Refresh;

namespace VaultGrid.Enclave;

/// <content>How a receiver leaves a refresh or resharing that can't end.</content>
internal sealed partial class LiveDealing
{
    /// <summary>Votes in it no more, where it may: from then on it is bound by nothing but an old share that it has dealt.</summary>
    /// <param name="others">How many other receivers have sealed another version than this one, or withdrawn.</param>
    /// <returns>The version that it stands by; null where it has withdrawn.</returns>
    public Hash256? Withdraw(Func<Hash256, int> others)
    {
        lock (Gate)
        {
            if (_version is { } version && !_hasWithdrawn && (_isVoting || !VersionChoice.MayWithdraw(Receivers, others(version.Hash()))))
                return version.Hash();
            _hasWithdrawn = true;
            return null;
        }
    }
}
