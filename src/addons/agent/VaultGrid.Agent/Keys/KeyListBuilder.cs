namespace VaultGrid.Agent;

/// <summary>Makes the list on offer from cached keys, labels and certificates, and logs what changed. One caller at a time.</summary>
internal sealed class KeyListBuilder(KeyNames names, CertificateFolder certificates, Action<string> log)
{
    private KeyList _list = new([], 0);
    private HashSet<string> _warned = [];

    public KeyList Build(IReadOnlyList<CachedKey> cached)
    {
        var warnings = new HashSet<string>(StringComparer.Ordinal);
        certificates.Reload(warning => warnings.Add(warning));
        var labels = names.Label([.. cached.Select(key => key.Opened?.Description ?? key.Listed)], warning => warnings.Add(warning));
        foreach (var failed in cached.Where(key => key.Failure is not null))
            warnings.Add($"can't open {failed.Listed.Reference}: {failed.Failure}");
        var opened = cached.Select(key => key.Opened).OfType<OpenedKey>().ToDictionary(key => key.Description.Reference);
        var pairs = labels
            .SelectMany(label => PairsOf(label, opened.GetValueOrDefault(label.Key), warning => warnings.Add(warning)))
            .ToList();
        foreach (var warning in warnings.Except(_warned))
            log($"warning: {warning}");
        _warned = warnings;

        var keys = pairs
            .Select(key => key with { Certificates = certificates.Of(key.SubjectPublicKeyInfo), OwnCalls = key.Handle.OwnCalls })
            .Where(IsUsable)
            .OrderBy(key => key.Place != key.Meant)
            .DistinctBy(key => key.Id)
            .DistinctBy(key => key.Name)
            .OrderBy(key => key.Name, StringComparer.Ordinal)
            .ToList();
        if (!keys.SequenceEqual(_list.All))
            _list = new KeyList(keys, _list.Version + 1);
        return _list;
    }

    /// <summary>Called once a list is in force, so that whoever reads a line finds the key.</summary>
    public void LogChanges(KeyList? before, KeyList now)
    {
        if (before == now)
            return;
        foreach (var gone in before?.All.Where(key => now.Named(key.Name)?.Id != key.Id) ?? [])
            log($"withdrawn: {gone.Name}");
        foreach (var key in now.All)
        {
            var old = before?.Named(key.Name);
            if (old?.Handle != key.Handle || old.OwnCalls != key.OwnCalls)
                log($"offering {key.Name}: {key.Description.Custody.Name()}, {key.Description.Type}, {UseOf(key)}");
            if (key.Certificates is [var leaf, ..] && !(old?.Certificates is [var oldLeaf, ..] && oldLeaf.Span.SequenceEqual(leaf.Span)))
                log($"certificate for {key.Name}");
        }
    }

    private static List<AgentKey> PairsOf(KeyLabel label, OpenedKey? key, Action<string> warn)
    {
        if (key is null)
            return [];
        var pairs = key.Pairs.Select(pair => pair with { Label = label.Text }).ToList();
        if (label.Chosen is { } chosen)
            pairs = [.. pairs.Where(pair => pair.Place == chosen).Select(pair => pair with { Meant = chosen, IsChosen = true })];
        if (!pairs.Exists(pair => pair.Place == pair.Meant))
            warn(KeyList.Gone(label.Text, label.Chosen ?? pairs[0].Meant, key.Description).Detail);
        return pairs;
    }

    // Approvers can only let a client sign, and Domains have none.
    private static bool IsUsable(AgentKey key) =>
        key.OwnCalls != KeyOperations.None || key.Description is { Policy: not null, Algorithms.Count: > 0 };

    private static string UseOf(AgentKey key) => key.OwnCalls == KeyOperations.None ? "with approvals" : $"may {key.OwnCalls.Name()}";
}
