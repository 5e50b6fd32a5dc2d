using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Simulation;

/// <summary>A key with a total and without a wallet. Its transactions have no fee, so the model is right to the last unit.</summary>
internal sealed class LimitedKey(Scene scene)
{
    private const int Limit = 1000;

    private readonly DailyTotal _total = new(scene.Estate, Limit);
    private ulong _nonce;

    public static KeyPolicy Limiting(KeyPolicy policy) =>
        policy with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction],
            Rules = PolicyRules
                .Create(
                    [PolicyRule.Understand($"permit transfer total {Limit} UNIT in 1d").Value],
                    [new("eip155:31337", "coin", "UNIT", 18)],
                    [],
                    []
                )
                .Value,
        };

    /// <summary>Asks for a few amounts at once, or for what is left, or for one unit more.</summary>
    public Task SpendAsync(Dice dice)
    {
        var left = (int)Math.Max(_total.Left, 1);
        var amounts = Enumerable.Range(0, dice.Between(1, 3)).Select(_ => dice.Between(1, dice.Of(3, 90, 600)));
        return Task.WhenAll((dice.OneIn(3) ? [left + dice.Below(2)] : amounts).Select(SignAsync));
    }

    public async Task SignAsync(int units)
    {
        _ = ((UInt256)(ulong)units).TryMultiply(1_000_000_000_000_000_000, out var value);
        var transaction = new Eip155Transaction
        {
            ChainId = 31337,
            Nonce = _nonce++,
            To = default(EthereumAddress),
            Value = value,
            GasLimit = 21_000,
            GasPrice = 0,
        };
        var site = scene.Estate.Home;
        var approved = scene.Estate.Admins.Approve(
            await scene.Key.WriteSigningAsync(site, new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned()))
        );

        var claim = _total.Ask(units, maxFee: 0);
        var refusal = (await site.Grid.ExecuteApprovedAsync(new(approved.Request, null), approved.Approvals, default)).Refusal;
        scene.World.Trace.Tell($"{units} units: {refusal?.Detail ?? "signed"}");
        if (refusal is null)
            _total.OnSigned(claim);
        else if (refusal.Code == RefusalCode.PolicyRules)
            _total.JudgeShortage($"{units} units are refused with {refusal}", claim.Asked);
        _total.OnEnded(claim);
        Setbacks.Unless(refusal is null, $"{refusal}");
        scene.Freezing.OnSigned($"a transfer of {units} units", isOwnCall: false, claim.Asked);
        await JudgeShownAsync();
    }

    private async Task JudgeShownAsync()
    {
        var (left, wasExact) = (_total.Left, _total.IsExact);
        var limits = await scene.Estate.Home.Grid.ListKeyLimitsAsync(new() { Key = scene.Key.Key }, default).OrSetback();
        if (!wasExact || _total.Left != left || !_total.IsExact)
            return;
        var shown = limits.Items.Single().Totals.Single();
        if ((shown.Spent, shown.Available, shown.NearlyUsed) != ($"{Limit - left}", $"{left}", left <= Limit / 5))
            scene.World.Break(Promise.TotalIsPaid, $"{left} units are left, and the grid shows {shown}");
    }
}
