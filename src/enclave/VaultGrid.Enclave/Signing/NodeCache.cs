namespace VaultGrid.Enclave;

/// <summary>
/// Inner nodes of BIP-32 trees that were derived before, in locked memory, so that a signature costs one derivation step. Bounded; what was
/// not used for longest goes first. Leaves are never kept.
/// </summary>
internal sealed class NodeCache : IDisposable
{
    /// <summary>The most nodes kept.</summary>
    public const int Capacity = 1024;

    private readonly Lock _gate = new();
    private readonly Dictionary<(Hash256 Key, DerivationPath Path), LinkedListNode<Entry>> _entries = [];
    private readonly LinkedList<Entry> _byUse = [];
    private bool _closed;

    /// <summary>The node at a path of a copied key, derived or found; a lease that the caller gives back.</summary>
    public Outcome<Leased<ExtendedPrivateKey>.Lease> Take(VaultKey key, DerivationPath path)
    {
        if (TryFind((key.Hash, path), out var found))
            return found;
        var seed = (Seed)key.Material;
        if (!seed.Derive(path).Is(out var derived, out var refusal))
            return refusal;

        var kept = new Leased<ExtendedPrivateKey>(derived);
        kept.TryTake(out var lease);
        Keep((key.Hash, path), seed, kept);
        return lease;
    }

    /// <summary>Forgets what was derived from a key, which is closed already.</summary>
    public void Forget(Hash256 key)
    {
        lock (_gate)
        {
            foreach (var entry in _byUse.Where(entry => entry.Name.Key == key).ToList())
            {
                _byUse.Remove(_entries[entry.Name]);
                _entries.Remove(entry.Name);
                entry.Node.Close();
            }
        }
    }

    /// <summary>Forgets everything, for good.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _closed = true;
            foreach (var entry in _byUse)
                entry.Node.Close();
            _byUse.Clear();
            _entries.Clear();
        }
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "NodeCache(redacted)";

    private bool TryFind((Hash256 Key, DerivationPath Path) name, out Leased<ExtendedPrivateKey>.Lease lease)
    {
        lock (_gate)
        {
            if (_entries.TryGetValue(name, out var entry) && entry.Value.Node.TryTake(out lease))
            {
                if (!ReferenceEquals(_byUse.First, entry))
                {
                    _byUse.Remove(entry);
                    _byUse.AddFirst(entry);
                }

                return true;
            }
        }

        lease = default;
        return false;
    }

    private void Keep((Hash256 Key, DerivationPath Path) name, Seed seed, Leased<ExtendedPrivateKey> node)
    {
        lock (_gate)
        {
            if (_closed || _entries.ContainsKey(name) || !IsOpen(seed))
            {
                // Another thread derived it meanwhile, or the key is destroyed: this one ends with its lease.
                node.Close();
                return;
            }

            _entries[name] = _byUse.AddFirst(new Entry(name, node));
            if (_byUse.Count <= Capacity)
                return;
            var last = _byUse.Last!.Value;
            _byUse.RemoveLast();
            _entries.Remove(last.Name);
            last.Node.Close();
        }
    }

    // A key is closed before what was derived from it is forgotten, so that nothing of it is kept afterwards.
    private static bool IsOpen(Seed seed)
    {
        var isOpen = seed.Secret.TryTake(out var lease);
        lease.Dispose();
        return isOpen;
    }

    private sealed record Entry((Hash256 Key, DerivationPath Path) Name, Leased<ExtendedPrivateKey> Node)
    {
        public override string ToString() => "Entry(redacted)";
    }
}
