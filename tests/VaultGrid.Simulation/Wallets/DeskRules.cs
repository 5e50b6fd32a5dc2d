using VaultGrid.Model.Rules;

namespace VaultGrid.Simulation;

/// <summary>The rules that a desk's features stand for. Each limit is the same number in every asset.</summary>
internal static class DeskRules
{
    public const int Each = 1;
    public const int Total = 4;
    public const int QuorumTotal = 10;
    public const decimal MaxFee = 0.01m;

    public static readonly TimeSpan Delay = TimeSpan.FromMinutes(1);

    private const string ByBackend = "by backend";

    public static KeyPolicy FirstPolicy(this Desk desk) =>
        TestGrid.Policy(KeptKey.Name, 2, desk.Estate.Admins.Papers.Admins, null, "m/44/60/*/0/*", "m/84/1/*/*/*") with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction],
            Permissions =
            [
                .. new[] { desk.Backend, desk.Reviewer, desk.Screener }
                    .OfType<TlsIdentity>()
                    .Select(client => KeyGrant.For(client.Certificate, KeyOperations.Sign)),
            ],
            Rules = RulesOf(desk),
        };

    public static IEnumerable<string> Permits(this Desk desk)
    {
        var screened = If(Feature.Screening, " screened by screen");
        var delayed = If(Feature.Delay, $" after {Delay.Minutes}m");
        foreach (var chain in desk.Chains)
        {
            var own = FormattableString.Invariant($"fee {MaxFee} {chain.Coin.Symbol} {ByBackend}");
            if (!chain.IsBitcoin)
                yield return $"permit transfer to m/44/60/0/0/0 from m/44/60/0/0/* {own}";
            if (desk.Gas?.Chain == chain)
                yield return $"permit transfer of ETH to m/44/60/0/0/* from {desk.Gas.Path} {own}";
            if (chain.IsBitcoin || !desk.Setup.Has(Feature.Book))
                yield return $"permit transfer to self {own}";
            foreach (var symbol in chain.Assets.Select(asset => asset.Symbol))
            {
                var limits = If(Feature.Each, $" each {Each} {symbol}") + If(Feature.Total, $" total {Total} {symbol} in 1d");
                yield return $"permit transfer of {symbol}{If(Feature.Book, " to book")}{limits} {own}{screened}";
                if (desk.Setup.Has(Feature.QuorumTotal))
                    yield return $"permit transfer of {symbol} total {QuorumTotal} {symbol} in 1d{delayed}{screened}";
            }
        }

        yield return desk.Setup.Has(Feature.QuorumTotal) ? "permit transfer to self" : $"permit transfer{delayed}{screened}";

        string If(Feature feature, string clause) => desk.Setup.Has(feature) ? clause : "";
    }

    private static PolicyRules RulesOf(Desk desk)
    {
        var tokens =
            from chain in desk.Chains
            from asset in chain.Assets
            select new PolicyToken(chain.Id, asset.Contract ?? "coin", asset.Symbol, asset.Decimals);
        var book =
            from chain in desk.Chains
            where desk.Setup.Has(Feature.Book)
            from payee in Payees.FirstBook
            select new NamedAddress("book", chain.Ledger.StrangerAddress(payee));
        return PolicyRules
            .Create(desk.Permits().Select(rule => PolicyRule.Understand(rule).Value), tokens, book, [])
            .Value.WithDepositScreener(desk.IsScreened ? "screen" : null)
            .Value.WithReviewers(desk.IsScreened ? ["carol"] : [])
            .Value.WithBlockedBelow(desk.IsScreened ? [new("2", desk.Chains[0].Coin.Symbol)] : [])
            .Value.WithScreenedSweeps(true);
    }
}
