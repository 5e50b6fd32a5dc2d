namespace VaultGrid.Grains;

/// <summary>Speaks for one silo's machine (key: the silo's address). Its caller places it there with a hint.</summary>
[Alias("vg.silo-host.v1")]
public interface ISiloHostGrain : IGrainWithStringKey
{
    /// <summary>The silo's version, clock and disk; <c>input.unsupported</c> if that silo is too old to have this grain.</summary>
    [Alias("describe")]
    Task<Answer<HostReport>> DescribeAsync(CancellationToken cancellationToken);
}
