namespace VaultGrid.Simulation;

/// <summary>The desk's screener. It refuses the sanctioned payee and the sanctioned sender, and clears all else.</summary>
internal sealed class ListScreener(Desk desk)
{
    private const int SecondsOfDoubt = 40;

    /// <summary>While true, its provider doesn't answer.</summary>
    public bool IsAway { get; set; }

    public Task RunAsync(Hash256 key)
    {
        var (site, clock) = (desk.Estate.Home, desk.World.Clock);
        var screener = new Screener(site.GridFor(desk.Screener.Certificate.Identity, clock), desk.Screener, site.Cluster, key)
        {
            Time = clock,
        };
        return screener.RunAsync((item, _) => JudgeAsync(item), _ => { }, default);
    }

    private async Task<ScreeningAnswer> JudgeAsync(ScreeningItem item)
    {
        if (IsFrom(Payer.Doubtful))
            await desk.World.SleepAsync(SecondsOfDoubt);
        if (IsAway)
            throw new HttpRequestException("the provider is away");
        var isToSanctioned = desk.Chains.Any(chain => IsParty(chain.Ledger.StrangerAddress(Payees.Sanctioned)));
        return isToSanctioned || IsFrom(Payer.Sanctioned) ? ScreeningAnswer.Refuse("listed") : ScreeningAnswer.Clear();

        bool IsFrom(Payer payer) => desk.Chains.Any(chain => IsParty(chain.Ledger.PayerAddress((int)payer)));

        bool IsParty(string address) => item.Sheet.Parties.Contains(address, StringComparer.OrdinalIgnoreCase);
    }
}
