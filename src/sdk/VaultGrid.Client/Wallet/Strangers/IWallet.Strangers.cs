namespace VaultGrid.Client;

/// <content>What an account's key has paid without the wallet (docs/build/payments.md).</content>
public partial interface IWallet
{
    private static Refusal NoStrangers => new(RefusalCode.InputUnsupported, "this implementation of IWallet knows no strangers");

    /// <summary>
    /// Searches an account's chain, and lists by page the payouts that no payment explains. The first page begins with the nonces that
    /// can't be read.
    /// </summary>
    Task<Outcome<Page<StrangerStatus>>> ListStrangersAsync(string account, PageQuery page, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<Page<StrangerStatus>>>(NoStrangers);

    /// <summary>Says which order a stranger paid, or that it paid none, or whose a forgotten deposit address is. May be repeated.</summary>
    /// <remarks>An id stays paid for good. After a wrong <see cref="Adoption.None"/>, the order is paid again.</remarks>
    Task<Outcome<WalletAccountStatus>> AdoptAsync(string account, Adoption adoption, CancellationToken cancellationToken) =>
        Task.FromResult<Outcome<WalletAccountStatus>>(NoStrangers);
}
