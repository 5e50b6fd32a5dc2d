using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Client;

/// <summary>Reads whole blocks, so the nodes need no wallet and no index.</summary>
internal sealed class OwnBitcoinChain(ChainSettings settings) : OwnChain(settings)
{
    private readonly BitcoinChain _nodes = new(settings);

    public override async Task<Verdict> FindAsync(DepositClaim claim, CancellationToken cancellationToken)
    {
        var block = await _nodes.ActivityAsync(claim.Block, cancellationToken).Answer();
        if (TransferOf(claim, block) is not { } output)
            return Missing(claim);
        return output.Maturity > 0 && claim.Block + output.Maturity > await FinalHeightAsync(cancellationToken)
            ? Pending($"it is a block's reward, which waits {output.Maturity} blocks more")
            : Confirmed($"block {claim.Block} pays it", DepositKey(block, output));
    }

    public override async Task<Verdict> VerifyMinedAsync(PaymentClaim claim, CancellationToken cancellationToken)
    {
        var (payment, ordered) = (claim.Payment, claim.Ordered);
        var block = await _nodes.ActivityAsync(claim.Block, cancellationToken).Answer();
        var spent = block.Spends.Where(spend => IsHash(spend.Transaction, payment.Hash)).Select(spend => spend.Coin).ToList();
        if (spent.Count == 0)
            return Contradicted($"block {claim.Block} doesn't have its transaction");

        // Enclaves sign only replacements that spend the same coins, so this transaction excludes all others of the payment.
        var coins = ordered.Coins ?? [];
        if (coins.Except(spent, StringComparer.OrdinalIgnoreCase).Any())
            return Contradicted("its transaction doesn't spend your order's coins");
        var toPayee = block.Transfers.Where(output => IsHash(output.Transaction, payment.Hash) && IsSame(output.To, ordered.To)).ToList();
        if (payment.State == PaymentStates.Final)
        {
            // A batch may pay one payee the same amount twice.
            var paying = toPayee.Where(output => output.Amount == claim.Units).Select(output => $"{output.Transaction}/{output.Position}");
            return paying.Select(PaymentKey).ToList() is [_, ..] candidates
                ? await claim.ConfirmAsync($"block {claim.Block} pays it", candidates)
                : Contradicted("its transaction doesn't pay your order");
        }

        if (toPayee.Count > 0)
            return Contradicted($"its transaction pays {ordered.To}");
        return coins.Count == 0
            ? Unprovable("without your order's coins, its transaction may be any other")
            : Confirmed($"block {claim.Block} spends its coins without paying it");
    }

    public override Task<Verdict> VerifyDroppedAsync(PaymentClaim claim, CancellationToken cancellationToken) =>
        Task.FromResult(Unprovable("a Bitcoin node shows neither what was signed nor which transaction has spent a coin"));

    public override IReadOnlyList<string> CoinsOf(ReadOnlySpan<byte> transaction) =>
        Psbt.Parse(transaction).Is(out var psbt, out var refusal)
            ? [.. psbt.Transaction.Inputs.Select(input => input.Spends.ToString())]
            : throw new ArgumentException(refusal.Detail, nameof(transaction));

    public override void Dispose() => _nodes.Dispose();

    protected override Task<ulong> FinalHeightAsync(CancellationToken cancellationToken) =>
        _nodes.FinalHeightAsync(cancellationToken).Answer();

    protected override Task<string> BlockHashAsync(ulong number, CancellationToken cancellationToken) =>
        _nodes.BlockHashAsync(number, cancellationToken).Answer();
}
