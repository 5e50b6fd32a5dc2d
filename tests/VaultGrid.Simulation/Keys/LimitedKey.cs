using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Simulation;

/// <summary>A life's key while it has a total of 1,000 units a day, and the sum of what it has signed.</summary>
internal sealed class LimitedKey(Scene scene)
{
    public const int Total = 1000;

    private static readonly PolicyRules Rules = PolicyRules
        .Create(
            [PolicyRule.Understand($"permit transfer total {Total} UNIT in 1d").Value],
            [new("eip155:31337", "coin", "UNIT", 18)],
            [],
            []
        )
        .Value;

    private ulong _nonce;

    public int Paid { get; private set; }

    /// <summary>Gives the key the total for the time of a play, which must come to its end.</summary>
    public static async Task PlayAsync(Scene scene, Func<LimitedKey, Task> play)
    {
        if (await RunAsync().WhyNot() is { } why)
            scene.World.Break(Promise.TotalIsPaid, why);

        async Task RunAsync()
        {
            await ChangeAsync(SigningAlgorithm.EthereumTransaction, Rules);
            await play(new LimitedKey(scene));
            await ChangeAsync(SigningAlgorithm.EcdsaSecp256k1, null);
        }

        Task ChangeAsync(SigningAlgorithm algorithm, PolicyRules? rules) =>
            scene.Key.ChangePolicyAsync(scene.Estate.Home, policy => policy with { Algorithms = [algorithm], Rules = rules });
    }

    public async Task<Refusal?> PayAsync(int units, Site site)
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
        var request = await scene.Key.WriteSigningAsync(site, new SigningSubject.EthereumTransaction(transaction.EncodeUnsigned()));
        var approved = scene.Estate.Admins.Approve(request);
        if ((await site.Grid.ExecuteApprovedAsync(new(approved.Request, null), approved.Approvals, default)).Refusal is { } refusal)
        {
            scene.World.Trace.Tell($"{units} units are refused: {refusal.Detail}");
            return refusal;
        }

        Paid += units;
        scene.World.Trace.Tell($"{units} units are paid, {Paid} in all");
        if (Paid > Total)
            scene.World.Break(Promise.TotalHolds, $"{Paid} units are paid under a total of {Total}");
        return null;
    }

    public async Task<TotalStatus> ShownAsync() =>
        (await scene.Estate.Home.Grid.ListKeyLimitsAsync(new() { Key = scene.Key.Key }, default).OrSetback())
            .Items.Single()
            .Totals.Single();
}
