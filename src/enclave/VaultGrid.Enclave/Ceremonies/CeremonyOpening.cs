using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>A plan that was checked, and what it is about.</summary>
/// <param name="Plan">The plan.</param>
/// <param name="Place">This enclave's place among the members.</param>
/// <param name="Kind">The key's kind.</param>
/// <param name="Key">The key; null for a new one, and for a new holder of one.</param>
/// <param name="Birth">Its birth record; null for a new key.</param>
/// <param name="Evidence">What came with a key that is not known here yet; null for a known or new one.</param>
/// <param name="Policies">Its policies.</param>
/// <param name="Current">The public side of the version in force; null for a new key.</param>
/// <param name="Document">The approved request; null where none is needed.</param>
internal sealed record CeremonyOpening(
    CeremonyPlan Plan,
    byte Place,
    KeyKind Kind,
    VaultKey? Key,
    BirthRecord? Birth,
    KeyEvidence? Evidence,
    PolicyChain Policies,
    SharedKey? Current,
    RequestDocument? Document
)
{
    /// <summary>
    /// True if the request has expired or was rejected, or its policy is not the one in force. This enclave then must not start the
    /// ceremony, and joins only after more than f other members have begun it: at least one of those is honest, and began in time.
    /// </summary>
    public bool IsLate { get; init; }

    /// <summary>The approvals that this enclave checked: of a request across sites, its own site's.</summary>
    public IReadOnlyList<Approval> Approvals { get; init; } = [];

    /// <summary>True if the request or the key is across sites.</summary>
    public bool IsAcrossSites { get; init; }

    /// <summary>The backup of a restore; null for other ceremonies.</summary>
    public SharedRestore? Restore { get; init; }

    /// <summary>The version that was in force here when a restore was opened; 0 unless that is later than the backup's.</summary>
    public uint Replaced { get; init; }

    /// <summary>What it makes the next version of.</summary>
    public CeremonySubject Subject =>
        Restore is { } restore
            ? new(Plan.Key, default, null, restore.Request.ShareVersion)
            : new(Plan.Key, Plan.Version, Plan.IsBirth ? Policies.Current.KeyId : null);

    /// <summary>The request of an import; null for other ceremonies.</summary>
    public ImportKeyRequest? Import => Document?.Request as ImportKeyRequest;

    /// <summary>Until when this enclave must not forget the ceremony: the dealer of an import deals once for a request.</summary>
    public DateTimeOffset KeptUntil => Import is { } request && Dealer is not null ? request.Expires : default;

    /// <summary>This enclave's place among the dealers, or null.</summary>
    public PartyIndex? Dealer => DealingMapping.Index(Plan.Dealers, Place);

    /// <summary>This enclave's place among the receivers, or null.</summary>
    public PartyIndex? Receiver => DealingMapping.Index(Plan.Receivers, Place);
}
