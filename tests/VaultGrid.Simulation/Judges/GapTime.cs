namespace VaultGrid.Simulation;

/// <summary>The time that a judge adds to its bound for the gaps that are filled in turn, each after a delay.</summary>
internal sealed class GapTime(World world, Setup setup)
{
    private static readonly TimeSpan Most = TimeSpan.FromMinutes(45);

    // The delay begins only when the approvers have seen the filler's request.
    private static readonly TimeSpan Each = DeskRules.Delay + TimeSpan.FromSeconds(30);

    private long? _lastNonce;

    public TimeSpan Added { get; private set; }

    // A desk with the quorum's total has a permit to itself, without a delay.
    private bool AreFillersDelayed => setup.Has(Feature.Delay) && !setup.Has(Feature.QuorumTotal);

    /// <summary>Takes what a payment now says that it waits for.</summary>
    public void Observe(string? wait)
    {
        var nonce = ProgressJudge.FillerNonceIn(wait);
        if (AreFillersDelayed && Added < Most && nonce > _lastNonce)
        {
            world.Allow(Allowance.GapsInTurn);
            Added += Each;
        }

        _lastNonce = nonce;
    }
}
