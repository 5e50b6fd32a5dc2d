namespace VaultGrid.Client;

/// <summary>A chain as the backend's own nodes tell it. Where they fail, a method throws <see cref="UnansweredException"/>.</summary>
internal abstract class OwnChain(ChainSettings settings) : IDisposable
{
    public string Name { get; } = settings.ChainName().Value;

    public ChainFamily Family => ChainFamilies.Of(Name).Value;

    /// <summary>The coin, then the tokens.</summary>
    public IReadOnlyList<Asset> Assets { get; } = settings.Assets();

    /// <summary>The asset of a symbol or a contract; the coin for null.</summary>
    public Asset? AssetOf(string? name) =>
        settings.AssetOf(name).Is(out var asset, out _) ? asset : Assets.FirstOrDefault(token => IsSame(token.ContractAddress, name));

    /// <summary>True for two spellings of one address.</summary>
    public bool IsSame(string? one, string? other) => one is not null && Family.PlaceOf(one) is { } place && place == Family.PlaceOf(other);

    /// <summary>The coin has the contract null.</summary>
    public bool HasContract(Asset asset, string? contract) =>
        asset.ContractAddress is null ? contract is null : IsSame(asset.ContractAddress, contract);

    /// <summary>Null where a block is final and on the chain.</summary>
    public async Task<Verdict?> RefuteAsync(PaymentBlock block, CancellationToken cancellationToken)
    {
        if (block.Number < 0)
            return Contradicted($"there is no block {block.Number}");

        // The height first: a block that is on the chain after its height became final stays there.
        var final = await FinalHeightAsync(cancellationToken);
        if ((ulong)block.Number > final)
            return Pending($"block {block.Number} is not final at your blockchain node, only block {final}");
        var hash = await BlockHashAsync((ulong)block.Number, cancellationToken);
        return IsHash(hash, block.Hash) ? null : Contradicted($"the chain has another block {block.Number}: {hash}");
    }

    /// <summary>Looks for a deposit in its block.</summary>
    public abstract Task<Verdict> FindAsync(DepositClaim claim, CancellationToken cancellationToken);

    /// <summary>Judges a payment that is final, reverted or cancelled, by the transaction that it names.</summary>
    public abstract Task<Verdict> VerifyMinedAsync(PaymentClaim claim, CancellationToken cancellationToken);

    /// <summary>Judges a payment that names no transaction in a block.</summary>
    public abstract Task<Verdict> VerifyDroppedAsync(PaymentClaim claim, CancellationToken cancellationToken);

    public abstract IReadOnlyList<string> CoinsOf(ReadOnlySpan<byte> transaction);

    public abstract void Dispose();

    protected static bool IsHash(string? one, string? other) => string.Equals(one, other, StringComparison.OrdinalIgnoreCase);

    protected abstract Task<ulong> FinalHeightAsync(CancellationToken cancellationToken);

    protected abstract Task<string> BlockHashAsync(ulong number, CancellationToken cancellationToken);

    /// <summary>The transfer at a deposit's place, if it pays what the deposit says.</summary>
    protected ValueTransfer? TransferOf(DepositClaim claim, BlockActivity block) =>
        block.Transfers.FirstOrDefault(transfer =>
            IsHash(transfer.Transaction, claim.Deposit.Hash)
            && transfer.Position == claim.Deposit.Position
            && transfer.Amount == claim.Units
            && HasContract(claim.Asset, transfer.Contract)
            && IsSame(transfer.To, claim.Expected.Address)
        );

    protected static Verdict Missing(DepositClaim claim) =>
        Contradicted(
            $"block {claim.Block} doesn't pay {claim.Asset.Format(claim.Units)} {claim.Asset.Symbol} to {claim.Expected.Address} there"
        );

    // Spelt by the node, never by the event: another spelling would pass for another transfer. Backends store these, so they never change.
    protected string DepositKey(BlockActivity block, ValueTransfer transfer) =>
        $"deposit/{Name}/{transfer.Transaction ?? block.Hash}/{transfer.Position}";

    // A payout to a customer's deposit address is a payment and a deposit, so the two have keys of their own.
    protected string PaymentKey(string place) => $"payment/{Name}/{place}";
}
