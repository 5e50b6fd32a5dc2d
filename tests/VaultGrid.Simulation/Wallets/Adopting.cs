namespace VaultGrid.Simulation;

/// <summary>docs/build/payments.md: the operator looks each stranger up in the backend's books.</summary>
internal sealed class Adopting(Desk desk, Withdrawals withdrawals, HashSet<(string Account, long? Nonce)> adoptedNonces)
{
    private IWallet Wallet => desk.Estate.Home.Grid.Wallet;

    /// <summary>Only an alarm or an unknown payment calls the operator, so the wallet has to hold the first repetition back.</summary>
    public async Task AttendAsync(string account)
    {
        var isUnknown = withdrawals.All.Any(one => one.Awaits?.StartsWith(PaymentStates.Unknown, StringComparison.Ordinal) is true);
        if (!isUnknown && (await Wallet.GetAccountAsync(account, default).OrSetback()).StrangerAlarm is null)
            return;
        var listed = await Wallet.ListStrangersAsync(account, new PageQuery { Limit = PageQuery.LimitMax }, default).OrSetback();
        foreach (var stranger in listed.Items.Where(stranger => stranger.Hash is not null))
        {
            var payout = new Adoption { Hash = stranger.Hash, Index = stranger.Index };
            var paid = withdrawals.All.FirstOrDefault(one =>
                one.Payout.To == stranger.To && one.Asset.Symbol == stranger.Asset && one.Amount == Asset.Parse(stranger.Amount!)
            );
            desk.World.Trace.Tell($"the operator adopts {stranger.Hash} for {paid?.Id ?? "no order"}");
            var adoption = paid is null ? payout with { None = true } : payout with { Id = paid.Id };
            var adopted = Wallet.AdoptAsync(account, adoption, default);
            if (paid is not null && (await adopted).Refusal?.Code == RefusalCode.WalletConflict)
            {
                // An order that was signed again may yet lose its new nonce to another stranger.
                var found = Wallet.GetPaymentAsync(account, paid.Id, default);
                var own = (await found).Refusal?.Code == RefusalCode.ResourceUnknown ? null : await found.OrSetback();
                if (own?.State == PaymentStates.Unknown && own.Nonce != stranger.Nonce)
                    await Wallet.CancelAsync(account, paid.Id, new() { GiveUp = true }, default).OrSetback();
                else if (own is null || PaymentStates.IsEnd(own.State))
                    adoption = payout with { None = true };
                else
                    continue;
                adopted = Wallet.AdoptAsync(account, adoption, default);
            }

            await adopted.OrSetback();
            adoptedNonces.Add((account, stranger.Nonce));
            desk.World.Reach(Mark.StrangerAdopted);
        }
    }
}
