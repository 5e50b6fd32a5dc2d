using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <content>Drafts the transactions of a batch.</content>
internal sealed partial class EvmAccount
{
    public async Task<Outcome<Func<Outcome<List<Draft>>>>> DraftAllAsync(
        IReadOnlyList<(string Id, Transfer Transfer)> payouts,
        CancellationToken cancellationToken
    )
    {
        if (!(await MinedAsync(cancellationToken)).Is(out var mined, out var refusal))
            return refusal;
        var transfers = payouts.Select(payout => payout.Transfer).ToList();
        var funds = new List<(Asset Asset, UInt256 Paid, UInt256 Held)>();
        foreach (var asset in transfers.Select(transfer => transfer.Asset).Prepend(Coin).DistinctBy(asset => asset.ContractAddress))
        {
            if (!(await chain.BalanceAsync(_address, asset, cancellationToken: cancellationToken)).Is(out var held, out refusal))
                return refusal with { Detail = $"the balance of {asset.Symbol} can't be read: {refusal.Detail}" };
            if (!(await SpendableAsync(asset, held, mined, returned: null, cancellationToken)).Is(out held, out refusal))
                return refusal;
            var paid = transfers
                .Where(transfer => transfer.Asset.ContractAddress == asset.ContractAddress)
                .Select(transfer => transfer.Amount!.Value);
            funds.Add((asset, paid.Total(), held));
        }

        if (LackOfFunds(fees: 0) is { } lack)
            return lack;
        var calls = transfers.Select(one => EvmCall.Transfer(_address, EthereumAddress.Parse(one.To).Value, one.Asset, one.Amount!.Value));
        var answers = await chain.PrepareAllAsync([.. calls], cancellationToken);
        if (answers[^1].Refusal is { } failed)
            return failed.Code == RefusalCode.ChainReverted ? failed.ForPayout(payouts[answers.Count - 1].Id) : failed;

        var prepared = answers.Select(answer => answer.Value).ToList();
        return new Func<Outcome<List<Draft>>>(() =>
            LackOfFunds(prepared.Select(one => one.MostFee).Total()) is { } lackWithFees ? lackWithFees : Place()
        );

        Refusal? LackOfFunds(UInt256 fees)
        {
            var others = Unmined(mined, transfers[0].Caller);
            return funds
                .Select(one => Lack(one.Asset, one.Asset.ContractAddress is null ? one.Paid.Plus(fees) : one.Paid, one.Held, others))
                .FirstOrDefault(found => found is not null);
        }

        List<Draft> Place()
        {
            var others = Unmined(mined, transfers[0].Caller);
            var (drafts, nonce) = (new List<Draft>(), mined);
            foreach (var (one, transfer) in prepared.Zip(transfers))
            {
                nonce = FirstFreeNonce(others, nonce);
                var transaction = one.WithNonce(nonce).Transaction;
                drafts.Add(
                    new Draft(transaction.EncodeUnsigned(), one.MostFee, transfer.Amount!.Value, nonce++)
                    {
                        CancelFee = GasFees.Of(transaction).MaxFee.Raised().Times(new Gas(transaction.GasLimit)),
                    }
                );
            }

            return drafts;
        }
    }
}
