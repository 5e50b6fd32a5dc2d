using VaultGrid.Chain;
using VaultGrid.LocalGrid;

namespace VaultGrid.Grains.Tests;

/// <summary>The settings of a <see cref="VaultSite"/>'s silos, where a test names no others.</summary>
internal static class SiteDefaults
{
    public static readonly TimeSpan ChainPoll = TimeSpan.FromMilliseconds(100);

    public static readonly TimeSpan ChainTimeout = TimeSpan.FromSeconds(90);

    /// <summary>Long timeouts and a small pool. A fixture names them where its tests are both on and off the loop.</summary>
    public static IEnumerable<(string Key, string Value)> Patient =>
        [("VaultGrid:Grains:SharedKeys:Pool", "2"), .. PatientSilos.Settings.Select(setting => (setting.Key, setting.Value))];

    /// <summary>A chain among a silo's settings.</summary>
    public static IEnumerable<(string Key, string Value)> Named(this ChainSettings chain, string name) =>
        ChainConfiguration.Of(name, chain).Select(setting => (setting.Key, setting.Value));

    public static void AddTo(Dictionary<string, string?> settings)
    {
        settings.TryAdd("VaultGrid:Health:Port", "0");
        Add("Sessions:Presign", "2");

        // Checks happen when a test asks for them.
        Add("CheckEvery", "01:00:00");
        Add("SafetyEvery", "01:00:00");
        if (OnLoopAttribute.Applies)
            return;

        foreach (var (name, value) in Patient)
            settings.TryAdd(name, value);

        void Add(string name, string value) => settings.TryAdd($"VaultGrid:Grains:{name}", value);
    }
}
