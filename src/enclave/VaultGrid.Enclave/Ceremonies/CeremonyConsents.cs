namespace VaultGrid.Enclave;

/// <summary>
/// Which members of a creation or resharing across sites have their own administrators' approval. An enclave can verify only its own
/// site's approvals, so for the others it takes their holders' signed word. Nothing is kept over a restart: members repeat it.
/// </summary>
internal sealed class CeremonyConsents(CeremonyOpening opening, CeremonyDirectory directory)
{
    // A consent may come before the statement of its sender's key, so the newest few are kept unverified.
    private const int Variants = 4;

    private readonly byte[] _statement = Tagged.Statement("ceremony-consent", opening.Plan.Hash().AsSpan());
    private readonly Dictionary<byte, List<ReadOnlyMemory<byte>>> _signatures = [];
    private bool _hasGiven;

    /// <summary>True if this enclave waits for consents.</summary>
    public bool AreNeeded { get; } = opening.Plan.Kind is CeremonyKind.Generate or CeremonyKind.Reshare && opening.IsAcrossSites;

    /// <summary>True once this enclave may deal: all consent to a new key, and a quorum of old and of new holders to a resharing.</summary>
    public bool AreEnough =>
        !AreNeeded
        || (
            opening.Current is { } current
                ? IsQuorum(Plan.Dealers, current.Parameters.Faulty) && IsQuorum(Plan.Receivers, Plan.Faulty)
                : !Missing.Any()
        );

    /// <summary>True once more than f other old holders have consented, so that at least one of them is honest.</summary>
    public bool IsUnderWay => Plan.Dealers.Count(IsFromOther) > opening.Current!.Parameters.Faulty;

    /// <summary>The places of the members that have not consented.</summary>
    public IEnumerable<byte> Missing => Plan.Dealers.Union(Plan.Receivers).Where(place => !Has(place));

    private CeremonyPlan Plan => opening.Plan;

    /// <summary>Takes another member's message.</summary>
    public void Receive(CeremonyMessage message)
    {
        if (!_signatures.TryGetValue(message.From, out var kept))
            _signatures[message.From] = kept = [];
        if (IsFromOther(message.From))
            return;
        if (kept.Count == Variants)
            kept.RemoveAt(0);
        kept.Add(message.Body.ToArray());
    }

    /// <summary>This enclave's consent, once. One that doesn't know the key to be across sites gives it when another does.</summary>
    public CeremonyMessage? Give(IDeviceKey device)
    {
        if (_hasGiven || !(AreNeeded || _signatures.Keys.Any(IsFromOther)))
            return null;
        _hasGiven = true;
        return new CeremonyMessage(CeremonyMessageKind.Consent, opening.Place, CeremonyMessage.All, device.Sign(_statement));
    }

    private bool IsQuorum(IReadOnlyList<byte> places, int faulty) => places.Count(Has) >= DealerChoice.QuorumOf(places.Count, faulty);

    private bool Has(byte place) => place == opening.Place || IsFromOther(place);

    private bool IsFromOther(byte place) =>
        _signatures.TryGetValue(place, out var kept) && kept.Exists(signature => directory.Verify(place, _statement, signature.Span));
}
