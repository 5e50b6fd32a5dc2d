using System.Diagnostics.Metrics;

namespace VaultGrid.Grains.Sites;

/// <summary>Counts what other sites ask.</summary>
internal sealed class SiteInstruments
{
    private readonly Counter<long> _calls;
    private readonly Counter<long> _limited;

    public SiteInstruments(IMeterFactory meters)
    {
        var meter = meters.Create("VaultGrid.Bridges");
        _calls = meter.CreateCounter<long>("vaultgrid.site.calls", description: "Calls that other sites made to enclaves.");
        _limited = meter.CreateCounter<long>("vaultgrid.site.limited", description: "Calls of other sites that met one of their limits.");
    }

    public void OnCall(OtherSite site, RefusalCode? refusal) => _calls.Add(1, new("site", site.Name), new("refusal", refusal?.Name()));

    /// <summary>Counts a call that met a limit, and gives its refusal.</summary>
    /// <param name="site">The caller.</param>
    /// <param name="setting">The name of the limit in <see cref="SiteOptions"/>.</param>
    /// <param name="value">The limit.</param>
    public Refusal OnLimit(OtherSite site, string setting, int value)
    {
        _limited.Add(1, new("site", site.Name), new("limit", setting));
        return new Refusal(RefusalCode.EnclaveBusy, $"site '{site.Name}' has reached its limit of {value} (Sites:{setting})");
    }
}
