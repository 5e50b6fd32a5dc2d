namespace VaultGrid.Agent;

/// <summary>A verified key with the pairs that the agent has opened.</summary>
/// <param name="Description">The key.</param>
/// <param name="Pairs">At least one.</param>
internal sealed record OpenedKey(KeyDescription Description, IReadOnlyList<AgentKey> Pairs);

/// <summary>Opens a listed key. The listing is only the grid's word, so all of the result comes from verified handles.</summary>
internal sealed class KeyOpener(KeyDirectory directory, KeyNames names, KeyMemory memory)
{
    private static readonly byte[] Secp256k1Prefix = Convert.FromHexString("3056301006072a8648ce3d020106052b8104000a034200");
    private static readonly byte[] Ed25519Prefix = Convert.FromHexString("302a300506032b6570032100");

    /// <summary>The pair of a key at a path, with its public key.</summary>
    public static async Task<Outcome<AgentKey>> AtAsync(AgentKey key, KeyPlace place, CancellationToken cancellationToken)
    {
        key = key with { Place = place, Id = KeyIds.Of(key.Description, place), Certificates = [] };
        if (key.Description.Type == KeyType.Symmetric)
            return key;
        return (await key.Handle.GetPublicKeyAsync(place.Path, cancellationToken)).Then<AgentKey>(publicKey =>
            key with
            {
                PublicKey = publicKey,
                SubjectPublicKeyInfo = SubjectPublicKeyInfoOf(publicKey),
            }
        );
    }

    public async Task<Outcome<OpenedKey>> OpenAsync(KeyReference reference, CancellationToken cancellationToken)
    {
        if (!(await HandleAsync(reference, cancellationToken)).Is(out var handle, out var refusal))
            return refusal;
        var (key, usual) = (handle.Description, KeyPlace.UsualOf(handle.Description));
        var inherited = memory.Inherits && usual[^1].Master > 0 ? usual[^1] : null;
        var meant = memory.Settle("name", key, inherited ?? usual[0]);
        var withFirstId = meant.Master > 0 ? memory.Settle("id", key, inherited ?? KeyPlace.OfMaster(1)) : null;

        // Each path costs an enclave's statement, so only those in use are opened.
        IEnumerable<KeyPlace> places = meant.Master > 0 ? usual : [meant.IsOf(key) ? meant : usual[0], .. names.ChosenOf(key)];
        var pairs = new List<AgentKey>();
        foreach (var place in places.Where(place => place.IsOf(key)).Distinct())
        {
            var ofPair = handle;
            if (reference is KeyReference.OfDomain domain && place != usual[^1])
            {
                if (!(await HandleAsync(domain with { Master = place.Master }, cancellationToken)).Is(out ofPair, out refusal))
                    return refusal;
            }

            var unplaced = new AgentKey
            {
                Label = key.Name,
                Id = Guid.Empty,
                Handle = ofPair,
                Place = meant,
                Meant = meant,
            };
            if (!(await AtAsync(unplaced, place, cancellationToken)).Is(out var pair, out refusal))
                return refusal;
            pairs.Add(place == withFirstId ? pair with { Id = KeyIds.OfDomain(key) } : pair);
        }

        return new OpenedKey(key, pairs);
    }

    private async Task<Outcome<IKey>> HandleAsync(KeyReference reference, CancellationToken cancellationToken)
    {
        var opened = await directory.OpenAsync(reference, cancellationToken);
        return opened.Is(out var handle, out _) && handle.Description.Reference is var answered && answered != reference
            ? new Refusal(RefusalCode.KeyUnknown, $"the grid listed '{reference}', and answered with '{answered}'")
            : opened;
    }

    private static byte[] SubjectPublicKeyInfoOf(PublicKeyInfo key) =>
        key.Type switch
        {
            KeyType.Secp256k1 => [.. Secp256k1Prefix, .. PublicKey.Parse(key.Bytes.Span).Value.ToUncompressed()],
            KeyType.P256 => P256PublicKey.Parse(key.Bytes.Span).Value.ToSubjectPublicKeyInfo(),
            KeyType.Ed25519 => [.. Ed25519Prefix, .. key.Bytes.Span],
            KeyType.Rsa2048 or KeyType.Rsa3072 => key.Bytes.ToArray(),
            _ => [],
        };
}
