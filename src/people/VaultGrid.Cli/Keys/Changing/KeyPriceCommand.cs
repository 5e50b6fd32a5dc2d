using System.Globalization;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Keys;

internal sealed class KeyPriceCommand()
    : RoutineChangeCommand(
        "price",
        "Ask the quorum for prices for a key's limits in money; open requests stay open",
        "vaultgrid key price funds ETH 3100 USD BTC 90000 USD",
        purpose: "new prices"
    )
{
    private readonly Argument<string[]> _prices = Inputs.Argument<string[]>(
        "PRICE",
        "A token's symbol, an amount, and the unit of money unless the unit is the policy's",
        ArgumentArity.OneOrMore
    );
    private readonly Option<string?> _day = Inputs.Optional("--day DAY", "When the prices were taken, such as 2026-12-29 [default: today]");

    protected override KeyAction Change(Invocation run, KeyPolicy inForce)
    {
        var words = new Queue<string>(run.Get(_prices).SelectMany(text => text.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
        var day = run.Get(_day) ?? run.Now.UtcDateTime.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        var money = inForce.Rules?.Prices.FirstOrDefault()?.Worth.Symbol;
        var prices = new List<PolicyPrice>();
        while (words.TryDequeue(out var symbol))
        {
            if (words.TryDequeue(out var amount) && words.TryPeek(out var unit) && !IsToken(unit))
                money = words.Dequeue();
            if (amount is null || money is null)
                throw CommandEndedException.Usage("a price is a token of the key's rules, an amount and a unit of money: ETH 3100 USD");
            prices.Add(PolicyPrice.Understand($"{symbol} {amount} {money} {day}").OrEnd());
        }

        return KeyActions.SetPrices(prices);

        bool IsToken(string word) => inForce.Rules?.Tokens.Any(token => token.Symbol == word) is true;
    }
}
