namespace VaultGrid.Client;

/// <summary>
/// Decides which key a name means among several sites. Any site can make a key of any name, and its evidence verifies. So the pins
/// decide; else more sites than may lie; else the home site, as with one address.
/// </summary>
public static class SiteNames
{
    /// <summary>
    /// Turns a name into the hash of a shared key, where the pins or enough sites give one. It verifies and pins nothing.
    /// </summary>
    /// <param name="grid">The grid.</param>
    /// <param name="named">The name.</param>
    /// <param name="pins">The caller's pins; null for none.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>
    /// The key's hash, or the name itself where it is to be looked up at the home site alone; <c>input.malformed</c> if it means several.
    /// </returns>
    public static async Task<Outcome<KeyReference>> ResolveAsync(
        IVaultGrid grid,
        KeyReference.Named named,
        GridPins? pins,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(grid);
        ArgumentNullException.ThrowIfNull(named);
        var sites = GridSites.Of(grid);
        if (!sites.AreSeveral)
            return named;
        if (PinsOf(named, pins) is [var pin])
            return IsShared(pin) ? new KeyReference.Shared(pin.Key) : (KeyReference)named;

        var answered = await sites.EachAsync(ListAsync, IsSettled, cancellationToken).ConfigureAwait(false);
        return (answered.Is(out var answers, out _) ? Agreed(answers) : []) switch
        {
            [] => (KeyReference)named,
            [var key] => (KeyReference)new KeyReference.Shared(key),
            var keys => (Outcome<KeyReference>)
                new Refusal(RefusalCode.InputMalformed, $"several keys are named '{named}': give one of {string.Join(", ", keys)}")
                {
                    Reason = ReasonKind.AmbiguousKeyName,
                },
        };

        async Task<Outcome<List<Hash256>>> ListAsync(CancellationToken cancel)
        {
            var page = await grid.SharedKeys.ListAsync(new SharedKeyQuery { Name = named.Name }, cancel).ConfigureAwait(false);
            return page.Then<List<Hash256>>(listed => listed.Items.Where(key => Fits(named, key)).Select(key => key.Key).ToList());
        }
    }

    /// <summary>The keys that the home site lists, or more sites than may lie, or that the pins have under the listed name.</summary>
    internal static List<KeyDescription> Believed(SiteAnswers<List<KeyDescription>> answers, GridPins? pins) =>
        [
            .. answers
                .Votes(keys => keys, key => (key.Reference, key.Birth, key.Name, key.Type))
                .Where(same => same.Count > answers.Faulty || same[0].Site == GridSites.Home || IsPinned(same[0].Item, pins))
                .OrderByDescending(same => same.Count > answers.Faulty)
                .Select(same => Newest([.. same.Select(vote => vote.Item)], answers.Faulty))
                .DistinctBy(key => key.Reference),
        ];

    // No liar raises the policy's number, and no site that is behind hides a newer one.
    private static KeyDescription Newest(List<KeyDescription> same, int faulty) =>
        same.OrderByDescending(key => key.Policy?.Number ?? 0).ElementAt(same.Count > faulty ? faulty : 0);

    private static bool IsPinned(KeyDescription key, GridPins? pins) =>
        KeyId.TryParse(key.Name, out var name) && PinsOf(new KeyReference.Named(name), pins).Exists(pin => pin.Key == key.Birth);

    private static List<KeyPin> PinsOf(KeyReference.Named named, GridPins? pins) =>
        [
            .. (pins?.Current.Clusters.AsEnumerable() ?? [])
                .Where(cluster => named.Cluster is null || cluster.Cluster == named.Cluster)
                .SelectMany(cluster => cluster.Keys)
                .Where(pin => pin.Name == named.Name && !pin.Deleted)
                .DistinctBy(pin => pin.Key),
        ];

    private static bool IsShared(KeyPin pin) => KeyKinds.TryParse(pin.Kind, out var kind) && kind.IsShared();

    private static bool Fits(KeyReference.Named named, SharedKeyStatus key) =>
        key.KeyId == named.Name
        && key.State == "in-use"
        && (named.Cluster is null || key.Holders.Any(holder => holder.Node.Cluster == named.Cluster));

    private static List<Hash256> Agreed(SiteAnswers<List<Hash256>> answers) =>
        [.. answers.Votes(keys => keys, key => key).Where(same => same.Count > answers.Faulty).Select(same => same[0].Item)];

    // Also once the sites that are still awaited could give no key enough votes.
    private static bool IsSettled(SiteAnswers<List<Hash256>> answers)
    {
        var most = answers.Votes(keys => keys, key => key).Select(same => same.Count).DefaultIfEmpty().Max();
        return most > answers.Faulty || most + answers.Awaited <= answers.Faulty;
    }
}
