namespace VaultGrid.Agent;

/// <summary>The label of a key, or of one chosen pair.</summary>
internal sealed record KeyLabel(KeyReference Key, string Text, KeyPlace? Chosen);

/// <summary>Decides which keys a reference means, and which label a key gets.</summary>
internal sealed class KeyNames(IReadOnlyList<KeyOffer> offers, GridVerifier? verifier)
{
    /// <summary>The sites through which clusters can confirm a shared key; null for the home site alone.</summary>
    public GridSites? Sites { get; init; }

    /// <summary>True if the reference fits the key, and the cluster that it names has confirmed the key.</summary>
    public bool Means(KeyReference reference, KeyDescription key) =>
        Fits(reference, key) && !(reference is KeyReference.Named { Cluster: { } cluster } && UnconfirmedBy(key).Contains(cluster));

    /// <summary>True if the reference fits what is said of the key, and the pins have no other key under that name.</summary>
    public bool Fits(KeyReference reference, KeyDescription key) =>
        reference is KeyReference.Named named
            ? key.Birth is { } birth
                && key.Name == named.Name.ToString()
                && (named.Cluster is not { } cluster || key.Clusters.Contains(cluster))
                && verifier?.CheckName(named, birth, null).Refusal is null
            : KeyIds.WholeOf(key.Reference) == reference;

    /// <summary>True if an offer would give the key this label.</summary>
    public bool IsOfferedAs(string label, KeyDescription key) =>
        offers.Any(offer => offer.Name?.ToString() == label && Fits(offer.Reference, key));

    /// <summary>The pairs of a key that offers name.</summary>
    public IEnumerable<KeyPlace> ChosenOf(KeyDescription key) =>
        offers.Where(offer => Fits(offer.Reference, key)).Select(offer => offer.Place).OfType<KeyPlace>();

    public bool IsWanted(KeyDescription key) => offers.Count == 0 || offers.Any(offer => Fits(offer.Reference, key));

    /// <summary>
    /// Has the other clusters of an opened key confirm it, which pins it there. One cluster stated it when it was opened, and its
    /// administrators must not decide what a name means in another.
    /// </summary>
    public async Task<Outcome<Done>> ConfirmAsync(KeyDescription key, CancellationToken cancellationToken)
    {
        // Nothing is lost if one doesn't answer, but for its name of the key. The next listing asks again.
        foreach (var cluster in UnconfirmedBy(key))
        {
            _ =
                Sites is not null && key.Custody == KeyCustody.Shared
                    ? await Sites.AnyAsync(cancel => AskAsync(cluster, cancel), cancellationToken)
                    : await AskAsync(cluster, cancellationToken);
        }

        return default(Done);

        async Task<Outcome<Done>> AskAsync(ClusterId cluster, CancellationToken cancel) =>
            (await verifier!.VerifyPolicyAsync(key.Birth!.Value, [cluster, .. key.Clusters], key.Policy!, cancel)).Then<Done>(_ =>
                default(Done)
            );
    }

    /// <summary>The labels of the keys to offer. A name that could mean two keys goes to neither.</summary>
    /// <param name="keys">The wanted keys, each once.</param>
    /// <param name="warn">Is told of offers that can't be kept.</param>
    public List<KeyLabel> Label(IReadOnlyList<KeyDescription> keys, Action<string> warn)
    {
        var labels = new List<KeyLabel>();
        List<(KeyDescription Key, KeyPlace? Place)> unnamed = offers.Count == 0 ? [.. keys.Select(key => (key, (KeyPlace?)null))] : [];
        foreach (var offer in offers)
        {
            var meant = keys.Where(key => Means(offer.Reference, key)).ToList();
            if (meant is not [var only])
                warn($"--offer {offer.Reference} means {meant.Count} keys that this client can see and its pins allow, and must mean one");
            else if (offer.Name is { } name)
                labels.Add(new(only.Reference, name.ToString(), offer.Place));
            else
                unnamed.Add((only, offer.Place));
        }

        // Of two names for the same pairs, the last counts.
        labels.Reverse();
        var chosen = labels.Select(label => label.Text).ToHashSet(StringComparer.Ordinal);
        var byName = unnamed.Select(each => each.Key).DistinctBy(key => key.Reference).ToLookup(key => key.Name, StringComparer.Ordinal);
        foreach (var (key, place) in unnamed)
        {
            var isOwn =
                byName[key.Name].Count() == 1
                && !chosen.Contains(key.Name)
                && KeyReference.Parse(key.Name).Is(out var bare, out _)
                && Means(bare, key);
            var text = isOwn ? key.Name : key.Reference.ToString();
            labels.Add(new(key.Reference, place is null ? text : $"{text}@{place}", place));
        }

        return labels;
    }

    private IEnumerable<ClusterId> UnconfirmedBy(KeyDescription key)
    {
        if (verifier is null || key.Clusters is not [var first, ..])
            return [];
        var openedIn = (key.Reference as KeyReference.Named)?.Cluster ?? first;
        return key.Clusters.Where(cluster =>
            cluster != openedIn && verifier.Pins.Current.For(cluster).Keys.All(pin => pin.Key != key.Birth)
        );
    }
}
