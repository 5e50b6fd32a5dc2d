namespace VaultGrid.Grains.Hosts;

/// <summary>Tells of the silo that its key names, if it was placed there. It keeps nothing, and calls no other grain.</summary>
[Orleans.Concurrency.Reentrant]
internal sealed class SiloHostGrain(ISiloRoster roster, ILocalSiloDetails silo, TimeProvider time) : Grain, ISiloHostGrain
{
    public Task<Answer<HostReport>> DescribeAsync(CancellationToken cancellationToken)
    {
        if (this.GetPrimaryKeyString() == silo.SiloAddress.ToParsableString())
            return Task.FromResult<Answer<HostReport>>(roster.DescribeOwn() with { Time = time.GetUtcNow() });

        // Orleans ignores a hint at a silo that lacks the grain's class.
        DeactivateOnIdle();
        return Task.FromResult<Answer<HostReport>>(new Refusal(RefusalCode.InputUnsupported, "this silo doesn't tell of its machine"));
    }
}
