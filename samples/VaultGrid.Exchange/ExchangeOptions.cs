using System.ComponentModel.DataAnnotations;
using VaultGrid.Chain;

namespace VaultGrid.Exchange;

/// <summary>The section <c>Exchange</c> of the settings (samples/VaultGrid.Exchange/README.md).</summary>
internal sealed class ExchangeOptions
{
    /// <summary>The ledger's SQLite file.</summary>
    [Required]
    public string Ledger { get; set; } = "";

    /// <summary>The file with the bearer token of the API.</summary>
    [Required]
    public string TokenFile { get; set; } = "";

    /// <summary>The file with the webhook's secret. It is read for each delivery, so it can be rotated.</summary>
    public string? WebhookSecretFile { get; set; }

    /// <summary>The pause between two rounds of sweeps.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "1.00:00:00")]
    public TimeSpan SweepEvery { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>The wallet's accounts by name, one for each chain, and how each is swept.</summary>
    [MinLength(1)]
    public Dictionary<string, AccountOptions> Accounts { get; } = [];

    /// <summary>All accounts that the books follow, with those for gas and for batches.</summary>
    public IEnumerable<string> BookedAccounts() => Accounts.SelectMany(AccountsOf).Distinct();

    /// <summary>The account in whose books an event belongs: its own, or the one that it serves. Null for other accounts.</summary>
    public string? BooksOf(string? account) => Accounts.FirstOrDefault(one => AccountsOf(one).Contains(account)).Key;

    private static IEnumerable<string> AccountsOf(KeyValuePair<string, AccountOptions> one) =>
        new[] { one.Key, one.Value.GasAccount, one.Value.BatchAccount }.OfType<string>();
}

internal sealed class AccountOptions
{
    /// <summary>The account that pays the gas of token sweeps.</summary>
    public string? GasAccount { get; set; }

    /// <summary>The account that pays what people approve. Its nonces are its own, so small withdrawals don't wait behind them.</summary>
    public string? BatchAccount { get; set; }

    /// <summary>Blockchain nodes that the silos' operators don't run, and the tokens. Without them, the silos' word counts.</summary>
    public ChainSettings? Chain { get; set; }

    /// <summary>The least amount that is swept, by asset. Tokens that aren't listed stay where they are.</summary>
    public Dictionary<string, string> Thresholds { get; } = [];
}
