namespace VaultGrid.Agent;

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
            : key.Reference == reference;

    /// <summary>True if an offer would give the key this label.</summary>
    public bool IsOfferedAs(string label, KeyDescription key) =>
        offers.Any(offer => offer.Name?.ToString() == label && Fits(offer.Reference, key));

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
    public Dictionary<KeyReference, string> Label(IReadOnlyList<KeyDescription> keys, Action<string> warn)
    {
        var labels = new Dictionary<KeyReference, string>();
        var unnamed = offers.Count == 0 ? [.. keys] : new List<KeyDescription>();
        foreach (var offer in offers)
        {
            var meant = keys.Where(key => Means(offer.Reference, key)).ToList();
            if (meant is not [var only])
                warn($"--offer {offer.Reference} means {meant.Count} keys that this client can see and its pins allow, and must mean one");
            else if (offer.Name is { } name)
                labels[only.Reference] = name.ToString();
            else
                unnamed.Add(only);
        }

        var chosen = labels.Values.ToHashSet(StringComparer.Ordinal);
        var byName = unnamed.DistinctBy(key => key.Reference).ToLookup(key => key.Name, StringComparer.Ordinal);
        foreach (var key in unnamed)
        {
            var isOwn =
                byName[key.Name].Count() == 1
                && !chosen.Contains(key.Name)
                && KeyReference.Parse(key.Name).Is(out var bare, out _)
                && Means(bare, key);
            labels.TryAdd(key.Reference, isOwn ? key.Name : key.Reference.ToString());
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
