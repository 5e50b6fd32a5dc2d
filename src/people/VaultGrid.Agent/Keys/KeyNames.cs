namespace VaultGrid.Agent;

/// <summary>Decides which keys a reference means, and which label a key gets.</summary>
internal sealed class KeyNames(IReadOnlyList<KeyOffer> offers, GridVerifier? verifier)
{
    /// <summary>True if the reference fits the key, and the pins have no other key under that name.</summary>
    public bool Means(KeyReference reference, KeyDescription key) =>
        reference is KeyReference.Named named
            ? key.Birth is { } birth
                && key.Name == named.Name.ToString()
                && (named.Cluster is not { } cluster || key.Clusters.Contains(cluster))
                && verifier?.CheckName(named, birth, null).Refusal is null
            : key.Reference == reference;

    public bool IsWanted(KeyDescription key) => offers.Count == 0 || offers.Any(offer => Means(offer.Reference, key));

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
                warn($"--offer {offer.Reference} means {meant.Count} keys that this client can see, and must mean one");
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
}
