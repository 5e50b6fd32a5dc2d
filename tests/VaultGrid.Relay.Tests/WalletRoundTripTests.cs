using System.Reflection;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Every call to the wallet through client, TLS, relay and back: arguments and answers arrive whole.</summary>
public sealed class WalletRoundTripTests(RelayFixture fixture) : IClassFixture<RelayFixture>
{
    [Fact]
    public async Task Every_call_and_its_answer_arrive_whole()
    {
        var wallet = fixture.Relay.Connect(fixture.Authorities.Client("round-trip")).Wallet;
        foreach (var method in typeof(IWallet).GetMethods())
        {
            fixture.Relay.Grid.Calls.Clear();
            object?[] arguments = [.. method.GetParameters()[..^1].Select(Argument)];
            object answer = (await (dynamic)method.Invoke(wallet, [.. arguments, CancellationToken.None])!).Value;

            var call = Assert.Single(fixture.Relay.Grid.Calls);
            Assert.Equal(method.Name, call.Method);
            Same.Assert(arguments, call.Arguments);
            Same.Assert(FilledOf(answer.GetType()), answer);
        }
    }

    [Fact]
    public async Task What_is_no_name_leads_to_no_other_resource()
    {
        var wallet = fixture.Relay.Connect(fixture.Authorities.Client("names")).Wallet;
        foreach (var name in new[] { "", "..", "a/balances", "a?b", "_rent", "zwölf", new string('a', 65) })
            Assert.Equal(RefusalCode.InputMalformed, (await wallet.GetPaymentAsync("treasury", name, default)).Refusal?.Code);
        Assert.Equal(RefusalCode.InputMalformed, (await wallet.GetPaymentAsync("Treasury", "rent", default)).Refusal?.Code);
    }

    private static object? Argument(ParameterInfo parameter) =>
        parameter.ParameterType == typeof(string) ? $"the-{parameter.Name}-1"
        : parameter.ParameterType == typeof(PageQuery) ? new PageQuery { After = "mark & more=1", Limit = 17 }
        : FilledOf(parameter.ParameterType);

    private static object? FilledOf(Type type) => typeof(Filled).GetMethod(nameof(Filled.Of))!.MakeGenericMethod(type).Invoke(null, []);
}
