using VaultGrid.Model.Effects;
using VaultGrid.Model.Tests.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>The clauses <c>at</c>, <c>calling</c> and <c>where</c>, asked of effects that Safes, batches and multicalls carry.</summary>
public sealed class CarriedCallTests
{
    private const string OtherSafe = Alice,
        Execution = "0x6a761202",
        Transfer = "transfer(address,uint256)";

    private static readonly Dictionary<string, SigningReading> Readings = new()
    {
        ["direct"] = Read(Usdc, Payment(5)),
        ["coin"] = Read(Safe, Executes(Bob, [], value: 7)),
        ["token"] = Read(Safe, Executes(Usdc, Payment(5))),
        ["nested"] = Read(OtherSafe, Executes(Safe, Executes(Usdc, Payment(5)))),
        ["batch"] = Read(Safe, Executes(CallOnly, CallData.Of("multiSend(bytes)", CallData.Batch((0, Usdc, 0, Payment(5)))), operation: 1)),
        ["multicall"] = Read(Usdc, CallData.Of("multicall(bytes[])", [new object[] { Payment(5) }])),
        ["permit2"] = Read(Permit2, CallData.Of("transferFrom(address,address,uint160,address)", Alice, Bob, 5, Usdc)),
        ["call"] = Read(Safe, Executes(Unknown, [1, 2, 3, 4])),
    };

    [Theory]
    [InlineData($"at {Safe}", "coin token nested batch call")]
    [InlineData($"at {OtherSafe}", "nested")]
    [InlineData($"at {CallOnly}", "batch")]
    [InlineData($"at {Usdc}", "direct token nested batch multicall permit2")]
    [InlineData($"calling {Execution}", "coin token nested batch call")]
    [InlineData("calling multicall(bytes[]), multiSend(bytes)", "batch multicall")]
    [InlineData($"at {Safe} calling {Transfer}", "token nested batch")]
    [InlineData($"calling {Execution} where arg4 = 1", "batch")]
    [InlineData($"calling {Execution} where arg1 = {Safe}", "nested")]
    [InlineData($"calling {Transfer} where arg2 = 7", "")]
    public void A_forbid_sees_every_call_on_the_way(string clauses, string forbidden) =>
        Assert.Equal(forbidden, Those("forbidden", "permit any", $"forbid any {clauses}"));

    [Theory]
    [InlineData($"at {Usdc}", "direct token nested batch multicall")]
    [InlineData($"at {Safe}", "coin token batch")]
    [InlineData($"at {Safe}, {OtherSafe}", "coin token nested batch")]
    [InlineData($"at {Unknown}", "")]
    [InlineData($"at {Unknown}, {Safe}", "coin token batch call")]
    [InlineData($"at {CallOnly}", "")]
    [InlineData($"calling {Transfer} where arg2 <= 5", "direct token nested batch multicall")]
    [InlineData($"calling {Execution}", "coin")]
    [InlineData("calling multicall(bytes[])", "")]
    public void A_permit_lends_no_power_of_a_carrier_that_it_does_not_name(string clauses, string permitted) =>
        Assert.Equal(permitted, Those("permitted", $"permit any {clauses}"));

    private static string Those(string outcome, params string[] lines)
    {
        var rules = Written.Lines(lines);
        return string.Join(' ', Readings.Where(one => rules.Say(one.Value) == outcome).Select(one => one.Key));
    }
}
