namespace VaultGrid.Grains.Keys;

/// <summary>What a key grain remembers: public values that an enclave told.</summary>
[GenerateSerializer, Alias("vg.key.state.v1")]
internal sealed record KeyState
{
    // How many accounts are remembered.
    private const int AccountLimit = 256;

    /// <summary>The key; its holders and its count are looked up when asked.</summary>
    [Id(0)]
    public KeyReport? Report { get; init; }

    /// <summary>The accounts that were derived under the policy in force, the oldest first.</summary>
    [Id(1)]
    public ImmutableArray<AccountReport> Accounts { get; init; } = [];

    /// <summary>
    /// With one account more; the oldest makes room. It was asked for under a policy: another one may be in force by now, and others may
    /// have asked for the same.
    /// </summary>
    public KeyState With(AccountReport account, Hash256 policy) =>
        Report?.Policy != policy || Accounts.Any(known => known.Path == account.Path)
            ? this
            : this with
            {
                Accounts = [.. Accounts.Skip(Accounts.Length + 1 - AccountLimit), account],
            };
}
