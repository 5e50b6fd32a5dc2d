using VaultGrid.Chain;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Grains.Wallets;

/// <content>Payments that spend the change of payments which are in no block.</content>
internal sealed partial class UtxoAccount
{
    // How long after a payment's last step an order waits for its change, and how often it looks.
    private static readonly TimeSpan ChangePatience = TimeSpan.FromSeconds(10),
        ChangePause = TimeSpan.FromMilliseconds(100);

    // Made once for each commit: a refill asks about thousands of payments between two.
    private ChangeChains Chains => field?.IsOf(state.UnderWay) is true ? field : field = new(state.UnderWay);

    public string? WhyKept(Payment payment) => Chains.WhyKept(payment);

    public IEnumerable<string> ParentHashes(Payment payment) => ChangeChains.InputsOf(payment).Select(coin => coin.Transaction.ToString());

    public async Task<SendAnswer> SendAsync(PaymentVersion version, CancellationToken cancellationToken)
    {
        var signed = SignedOf(version);
        Changes.Send(signed);
        var answer = await chain.SendAsync(signed, cancellationToken);
        if (answer.Verdict != SendVerdict.Spent)
            return answer;

        // Nodes have one answer for a coin that is spent and for one whose transaction they lack.
        var chains = Chains;
        foreach (var coin in signed.Inputs.Select(input => input.Spends))
        {
            if (
                chains.MakerOf(coin) is { } parent
                && (await chain.StatusAsync(Account, coin.Transaction, cancellationToken)).Is(out var status, out _)
                && status.Stage == TransactionStage.Unknown
            )
                return new SendAnswer(SendVerdict.NonceGap, UtxoLook.WaitsFor(parent));
        }

        return answer;
    }

    // Orders that come together find the only coin with the first of them, whose caller signs it within moments. People take longer, so
    // nobody waits for approvals. False where no change was on its way.
    private async Task<bool> AwaitChangeAsync(CancellationToken cancellationToken)
    {
        var coming = Coming(since: time.GetUtcNow() - ChangePatience);
        if (coming.Count == 0)
            return false;

        var (ids, until) = (coming.Select(payment => payment.Id).ToHashSet(), coming.Max(payment => payment.Changed) + ChangePatience);
        while (time.GetUtcNow() < until && Coming(since: DateTimeOffset.MinValue).Exists(IsAwaited))
            await Task.Delay(ChangePause, time, cancellationToken);
        return true;

        bool IsAwaited(Payment payment) => ids.Contains(payment.Id) && payment.State != PaymentState.Sent;
    }

    private List<Payment> Coming(DateTimeOffset since)
    {
        var chains = Chains;
        return
        [
            .. state.UnderWay.Where(payment =>
                payment.Changed > since
                && ChangeChains.MayBeParent(payment)
                && !payment.NeedsRequest()
                && !chains.HasChild(payment)
                && PsbtOf(payment.Versions[0]).Outputs.Length > 1
            ),
        ];
    }

    // Only a replacement gets such a payment back into the pools, and a child would forbid that.
    private IEnumerable<Outpoint> PricedOutChange(AccountCoins found, FeeRate minimum) =>
        from coin in found.Coins.Except(found.Listed)
        where coin.Confirmations == 0
        where Chains.MakerOf(coin.Outpoint)?.LastSigned() is { Raw.IsEmpty: false } parent && PaysLess(parent, minimum)
        select coin.Outpoint;

    // A replacement may have been stored while the nodes were asked.
    private bool HasLostParent(IEnumerable<Outpoint> inputs, IReadOnlyList<WaitingParent> parents)
    {
        var chains = Chains;
        return inputs.Any(coin => parents.Any(parent => parent.Id == coin.Transaction) && chains.MakerOf(coin) is { Versions.Length: > 1 });
    }

    // Miners take a transaction only with its ancestors, so its own bytes carry what those lack.
    private FeeRate RateFor(PaymentVersion signed, FeeRate rate)
    {
        var extra = FeeRate.PerVByte((decimal)Chains.ShortfallBefore(signed, rate) / SignedOf(signed).VirtualSize);
        return new(Math.Min(rate.SatoshiPerKvB + extra.SatoshiPerKvB, FeeRate.PerVByte(chain.Settings.MaxFeeRate).SatoshiPerKvB));
    }

    private bool PaysLess(PaymentVersion signed, FeeRate rate) =>
        Satoshi(signed.MaxFee) < rate.For(SignedOf(signed).VirtualSize) + Chains.ShortfallBefore(signed, rate);
}
