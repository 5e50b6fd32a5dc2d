namespace VaultGrid.Grains;

/// <summary>What a repair has found. The members are those of the SDK's <c>WalletRepairStatus</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.repair.v1")]
public sealed record WalletRepairReport(
    [property: Id(0)] bool IsHeld,
    [property: Id(1)] DateTimeOffset? Noticed,
    [property: Id(2)] ImmutableArray<RecoveredAccountReport> Accounts,
    [property: Id(3)] ImmutableArray<string> Lacks
);

/// <summary>What one account has got back. The members are those of the SDK's <c>RecoveredAccount</c>.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.repair-account.v1")]
public sealed record RecoveredAccountReport(
    [property: Id(0)] string Name,
    [property: Id(1)] int Sent,
    [property: Id(2)] int Dropped,
    [property: Id(3)] int Addresses
);
