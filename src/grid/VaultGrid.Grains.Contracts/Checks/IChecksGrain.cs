namespace VaultGrid.Grains;

/// <summary>Runs the grid's checks of itself (key <see cref="IGridGrain.Key"/>), for doctor, console and metrics alike.</summary>
[Alias("vg.checks.v1")]
public interface IChecksGrain : IGrainWithStringKey
{
    /// <summary>What the checks find now; unless <paramref name="fresh"/>, what they found within the last period.</summary>
    [Alias("get")]
    Task<ChecksReport> GetAsync(bool fresh, CancellationToken cancellationToken);
}
