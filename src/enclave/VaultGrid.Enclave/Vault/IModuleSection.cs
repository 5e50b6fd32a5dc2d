namespace VaultGrid.Enclave;

/// <summary>
/// The content of a section of the store that belongs to a module. The vault seals it without knowing what it says; the module registers
/// it in <c>StoreLayout</c>. Immutable.
/// </summary>
internal interface IModuleSection
{
    /// <summary>True where there is nothing to store.</summary>
    bool IsEmpty { get; }

    /// <summary>The section's bytes; none where it is empty.</summary>
    ReadOnlyMemory<byte> Encode();
}

/// <summary>A section of the versioned part: a change of it raises the store's version, so a rollback is noticed.</summary>
internal interface IVersionedSection : IModuleSection
{
    StoreSections.Versioned Number { get; }

    /// <summary>How many bytes <see cref="WriteSecrets"/> appends.</summary>
    int SecretsSize => 0;

    /// <summary>The state with the stored content in this one's place; <c>store.tampered</c>.</summary>
    Outcome<VaultState> Load(VaultState state, ReadOnlySpan<byte> bytes, StoredSecrets secrets);

    /// <summary>What tells it from an earlier content, for a step beside the store; null where the whole store has to be written.</summary>
    byte[]? ChangeSince(IVersionedSection before) => null;

    /// <summary>The state after what <see cref="ChangeSince"/> wrote. It was sealed by this enclave.</summary>
    VaultState Changed(VaultState state, ref WireReader change) => throw new InvalidOperationException("This section has no steps.");

    /// <summary>Appends its entries of <see cref="StoredSecrets"/>.</summary>
    void WriteSecrets(SecretBuffer to) { }

    /// <summary>Wipes its secrets.</summary>
    void Close() { }
}

/// <summary>A section of the unversioned part: it changes without witnesses, and a rollback may lose the change.</summary>
internal interface IUnversionedSection : IModuleSection
{
    StoreSections.Unversioned Number { get; }

    /// <summary>The state with the stored content in this one's place; <c>store.tampered</c>.</summary>
    Outcome<VaultState> Load(VaultState state, ReadOnlySpan<byte> bytes);
}
