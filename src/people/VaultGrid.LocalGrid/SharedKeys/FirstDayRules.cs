using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.LocalGrid;

/// <summary>The rules of docs/operate/first-day.md, for a local grid's client and with its chain's token.</summary>
public static class FirstDayRules
{
    /// <summary>The only payee in the address book.</summary>
    public const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";

    private static readonly string[] Permits =
    [
        $"permit transfer to m/44/60/0/0/0 from m/44/60/0/0/* fee-total 0.5 ETH in 1d by {LocalCeremony.ClientName}",
        "permit transfer to book from m/44/60/0/0/0 except losses each 1000 USD total 5000 USD in 1d fee 0.01 ETH "
            + $"by {LocalCeremony.ClientName}",
        "permit transfer",
    ];

    internal static PolicyRules Of(ulong chain, EthereumAddress usdc, DateTimeOffset now)
    {
        var today = now.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        string[] tokens = [$"eip155:{chain}/coin ETH 18", $"eip155:{chain}/{usdc} USDC 6"];
        string[] prices = [$"ETH 3000 USD {today}", $"USDC 1 USD {today}"];
        return PolicyRules
            .CreateWithPrices(
                Permits.Select(permit => PolicyRule.Understand(permit).Value),
                tokens.Select(token => PolicyToken.Understand(token).Value),
                [new NamedAddress("book", Payee)],
                groups: [],
                descriptors: [],
                prices.Select(price => PolicyPrice.Understand(price).Value)
            )
            .Value;
    }
}
