using VaultGrid.Grains.Screenings;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>A deposit as screeners see it. Pure.</summary>
internal static class DepositCases
{
    /// <summary>The deposit, waiting for its key's screener.</summary>
    public static Movement Held(this Movement deposit, WalletKey key, DateTimeOffset now) =>
        deposit with
        {
            Screening = new Screening(SheetOf(deposit, key.Key).Hash(), [key.Policy.Rules!.DepositScreener!], now).After(deposit.Screening),
        };

    /// <summary>True for a refused deposit that the rules block without anybody's word.</summary>
    public static bool IsRefusedDust(this Movement deposit, KeyPolicy policy) =>
        deposit.Screening?.State == ScreeningState.Refused
        && policy.Rules?.Blocks(deposit.Chain, deposit.Asset.Contract ?? Effect.Coin, deposit.Amount) is true;

    /// <summary>The deposit with its screening in another state.</summary>
    public static Movement In(this Movement deposit, ScreeningState state) =>
        deposit with
        {
            Screening = deposit.Screening! with { State = state },
        };

    /// <summary>The case of a deposit that has a screening.</summary>
    public static ScreeningCase CaseOf(this Movement deposit, WalletAccount account) =>
        new()
        {
            Screening = deposit.Screening!,
            Sheet = SheetOf(deposit, account.Key!.Value).ToBytes(),
            Key = account.Key.Value,
            Clusters = account.Clusters,
            Effects = [$"{WrittenAmount.Format(deposit.Amount, deposit.Asset.Decimals)} {deposit.Asset.Symbol} came to {deposit.Address}"],
            Account = deposit.Account,
            Deposit = deposit,
        };

    private static ScreeningSheet SheetOf(Movement deposit, Hash256 key) =>
        new()
        {
            Kind = SheetKind.Deposit,
            Key = key,
            Paths = [deposit.Path],
            Uses = [DepositClearance.UseOf(deposit.Id), deposit.Coin ?? $"{deposit.Transaction}/{deposit.Position}"],
            Lines =
            [
                new SheetLine
                {
                    Kind = EffectKind.Transfer,
                    Chain = deposit.Chain,
                    Beneficiary = deposit.Address,
                    Asset = deposit.Asset.Contract ?? Effect.Coin,
                    Amount = deposit.Amount,
                },
            ],
            Senders = [.. deposit.Senders ?? deposit.AllSenders()],
        };
}
