namespace VaultGrid.Simulation;

/// <summary>The time that a judge adds to its bound: a minute for each gap that is filled after a delay.</summary>
internal sealed class GapTime(World world, Setup setup)
{
    private static readonly TimeSpan Most = TimeSpan.FromMinutes(45);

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
            Added += TimeSpan.FromMinutes(1);
        }

        _lastNonce = nonce;
    }
}
