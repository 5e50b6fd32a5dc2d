namespace VaultGrid.Grains.Tests;

/// <summary>The settings of a <see cref="VaultSite"/>'s silos, where a test names no others.</summary>
internal static class SiteDefaults
{
    public static void AddTo(Dictionary<string, string?> settings)
    {
        settings.TryAdd("VaultGrid:Health:Port", "0");
        Add("Sessions:Presign", "2");

        // Checks happen when a test asks for them.
        Add("CheckEvery", "01:00:00");
        Add("SafetyEvery", "01:00:00");
        if (OnLoopAttribute.Applies)
            return;

        Add("SharedKeys:Pool", "2");
        foreach (var (name, value) in PatientSilos.Settings)
            settings.TryAdd(name, value);

        void Add(string name, string value) => settings.TryAdd($"VaultGrid:Grains:{name}", value);
    }
}
