using VaultGrid.Client;
using VaultGrid.Model;

namespace VaultGrid.Dpk;

/// <summary>
/// The owner's account in the grid's wallet. The wallet hands out its nonces, so the key manager's calls and those that administrators
/// approve never take each other's.
/// </summary>
public sealed class OwnerWallet
{
    internal const string IdPrefix = "dpk-";

    private const int MostRepeats = 100;

    private OwnerWallet(IWallet wallet, string account, EthereumAddress address, OwnCallPayer payer) =>
        (Wallet, Account, Address, Payer) = (wallet, account, address, payer);

    /// <summary>The account's name in the wallet.</summary>
    public string Account { get; }

    internal IWallet Wallet { get; }

    internal EthereumAddress Address { get; }

    internal OwnCallPayer Payer { get; }

    /// <summary>Finds the account, or opens it. <c>chain.unknown</c> where the grid has no chain with the network's id.</summary>
    /// <param name="grid">The grid.</param>
    /// <param name="caller">Who signs the key manager's calls.</param>
    /// <param name="cluster">A cluster that holds the owner's key.</param>
    /// <param name="keyId">That key.</param>
    /// <param name="owner">Its account.</param>
    /// <param name="network">The registry.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public static async Task<Outcome<OwnerWallet>> OpenAsync(
        IVaultGrid grid,
        TlsIdentity caller,
        ClusterId cluster,
        KeyId keyId,
        VaultAccount owner,
        DpkNetwork network,
        CancellationToken cancellationToken = default
    )
    {
        var opening = new AccountOpening
        {
            Name = $"dpk-{network.ChainId}-{Convert.ToHexStringLower(owner.Address.AsSpan()[..4])}",
            Chain = $"eip155:{network.ChainId}",
            Cluster = cluster,
            KeyId = keyId,
            Path = owner.Path.ToString(),

            // The owner also calls its registry without the wallet, and a revocation must not wait because it was made before.
            UsedElsewhere = true,
        };
        if (!(await grid.Wallet.ListChainsAsync(cancellationToken)).Is(out var chains, out var refusal))
            return refusal;
        if (chains.Items.All(chain => chain.Chain != opening.Chain))
            return new Refusal(RefusalCode.ChainUnknown, $"the silos' settings have no chain with the id {network.ChainId}");
        if (!(await FindOrOpenAsync(grid.Wallet, opening, owner.Address, cancellationToken)).Is(out var account, out refusal))
            return refusal;
        return (await OwnCallPayer.OpenAsync(grid, caller, account.Name, cancellationToken)).Then<OwnerWallet>(payer => new OwnerWallet(
            grid.Wallet,
            account.Name,
            owner.Address,
            payer
        ));
    }

    /// <summary>
    /// Orders a call for administrators to approve; the wallet then sends it. While it is under way, the same call answers where it stands.
    /// </summary>
    public async Task<Outcome<PaymentStatus>> OrderAsync(EvmCall call, string purpose, CancellationToken cancellationToken = default) =>
        (await OrderOfAsync(call, purpose, cancellationToken)).Is(out var order, out var refusal)
            ? await Wallet.SendAsync(Account, order with { FillGaps = true }, cancellationToken)
            : refusal;

    /// <summary>The same, and its request is compared with the call.</summary>
    public async Task<Outcome<VerifiedOrder<PaymentStatus>>> OrderAsync(
        EvmCall call,
        string purpose,
        OrderVerifier orders,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(orders);
        return (await OrderOfAsync(call, purpose, cancellationToken)).Is(out var order, out var refusal)
            ? await orders.SendAsync(Account, order with { FillGaps = true, GivesWay = false }, cancellationToken)
            : refusal;
    }

    /// <summary>
    /// The id follows from the call, so a repetition after a timeout or a crash finds its payment and pays no gas twice. It skips payments
    /// that are over: the same call may be due again, as when an identity is revoked a second time.
    /// </summary>
    internal async Task<Outcome<PaymentOrder>> OrderOfAsync(EvmCall call, string purpose, CancellationToken cancellationToken)
    {
        var to = call.To ?? throw new ArgumentException("The wallet deploys no contracts.", nameof(call));
        var hash = Hash256.Sha256([.. to.ToArray(), .. Abi.Word(call.Value).ToArray(), .. call.Data.Span]);
        var stem = IdPrefix + Convert.ToHexStringLower(hash.AsSpan()[..10]);
        for (var repeat = 1; repeat <= MostRepeats; repeat++)
        {
            var id = $"{stem}-{repeat}";
            if ((await Wallet.GetPaymentAsync(Account, id, cancellationToken)).Is(out var earlier, out var refusal) && IsOver(earlier))
                continue;
            if (refusal is { Code: not RefusalCode.ResourceUnknown })
                return refusal;
            return new PaymentOrder
            {
                Id = id,
                To = to.ToString(),
                Amount = EtherAmount.ToEther(call.Value),
                Data = call.Data,
                Purpose = purpose,
                RaiseFees = true,
                Unlisted = true,
            };
        }

        return new Refusal(
            RefusalCode.WalletLimit,
            $"the account '{Account}' has made this call {MostRepeats} times, as payments {stem}-N"
        );
    }

    private static bool IsOver(PaymentStatus payment) =>
        payment is { IdIsFree: not true, State: not (PaymentStates.Unsigned or PaymentStates.Signed or PaymentStates.Sent) };

    // People may have opened it under a name of their own.
    private static async Task<Outcome<WalletAccountStatus>> FindOrOpenAsync(
        IWallet wallet,
        AccountOpening opening,
        EthereumAddress address,
        CancellationToken cancellationToken
    )
    {
        await foreach (var listed in Listing.PagesAsync(query => wallet.ListAccountsAsync(query, cancellationToken), new PageQuery()))
        {
            if (!listed.Is(out var page, out var refusal))
                return refusal;
            if (page.Items.FirstOrDefault(IsOwners) is { } found)
                return found;
        }

        return await wallet.OpenAccountAsync(opening, cancellationToken);

        bool IsOwners(WalletAccountStatus account) =>
            account.Chain == opening.Chain && account.KeyId == opening.KeyId && account.Address == address.ToString();
    }
}
