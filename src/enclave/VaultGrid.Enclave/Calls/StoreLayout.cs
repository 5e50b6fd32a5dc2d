namespace VaultGrid.Enclave;

/// <summary>Registers the modules' sections with the store, so that the vault needs to know no module.</summary>
internal static class StoreLayout
{
    /// <summary>The state of a new enclave, with every section empty. A store is read into it.</summary>
    public static VaultState Fresh { get; } =
        new(
            versioned: [HeldChains.Empty, LimitBook.None, TallyBook.None, FreezeBook.None],
            unversioned: [WitnessBook.None, WaitingRequests.None, RejectedRequests.None, OpenedShares.None, DomainFloors.None]
        );
}
