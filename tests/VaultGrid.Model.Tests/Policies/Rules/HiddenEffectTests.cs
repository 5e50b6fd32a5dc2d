using VaultGrid.Model.Effects;
using VaultGrid.Model.Tests.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>Calls and payments that ride along with what a rule describes get past neither a forbid nor a permit.</summary>
public sealed class HiddenEffectTests
{
    private const string OtherSafe = Alice,
        Transfer = "transfer(address,uint256)";
    private const string Execution = "execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)";

    private static readonly byte[] Inner = Executes(Usdc, Payment(5));

    private static readonly Dictionary<string, byte[]> Unread = new()
    {
        ["tag"] = [.. Executes(Safe, Inner), 0x5A],
        ["module"] = CallData.Of("execTransactionFromModule(address,uint256,bytes,uint8)", Safe, 0, Inner, 0),
        ["batch"] = CallData.Of("multiSend(bytes)", CallData.Batch((0, Safe, 0, Inner))),
        ["multicall"] = [.. CallData.Of("multicall(bytes[])", [new object[] { Executes(Safe, Inner) }]), 0x5A],
        ["depth"] = Enumerable.Range(0, 9).Aggregate(Executes(Safe, Inner), (data, _) => Executes(OtherSafe, data)),
        ["hash"] = CallData.Of("approveHash(bytes32)", SomeHash),
    };

    [Theory]
    [InlineData("tag")]
    [InlineData("module")]
    [InlineData("batch")]
    [InlineData("multicall")]
    [InlineData("depth")]
    [InlineData("hash")]
    public void A_forbid_stops_a_carrier_whose_calls_are_not_read(string name)
    {
        var reading = Read(OtherSafe, Unread[name]);
        Assert.Equal("permitted", Written.Lines("permit any").Say(reading));
        foreach (var clauses in (string[])[$"at {Safe}", $"calling {Transfer}", $"calling {Transfer} where arg1 = {Bob}"])
            Assert.Equal("forbidden", Written.Lines("permit any", $"forbid any {clauses}").Say(reading));
    }

    [Fact]
    public void A_forbid_leaves_other_unread_calls_to_the_permits()
    {
        var rules = Written.Lines("permit any", $"forbid any at {Safe}", "forbid any calling transferOwnership(address)");
        Assert.Equal("permitted", rules.Say(Read(Unknown, [1, 2, 3, 4])));
        Assert.Equal("permitted", rules.Say(Read(Usdc, [.. Payment(5), 0x5A])));
    }

    [Fact]
    public void A_permit_for_a_function_at_a_safe_pays_no_coins_to_the_contract_that_is_called()
    {
        var rules = Written.Lines($"permit transfer at {Safe} calling {Transfer} where arg1 = {Bob}");
        Assert.Equal("permitted", rules.Say(Read(Safe, Executes(Usdc, Payment(5)))));
        Assert.Equal("at", rules.Say(Read(Safe, Executes(Unknown, Payment(5), value: int.MaxValue))));

        var listed = Written.Lines($"permit transfer at {Safe}, {Weth} calling deposit()");
        Assert.Equal("permitted", listed.Say(Read(Safe, Executes(Weth, CallData.Of("deposit()"), value: 7))));
    }

    [Theory]
    [InlineData("", "where")]
    [InlineData($", arg9 = {Unknown}", "permitted")]
    [InlineData($" to {Bob}, {Unknown}", "permitted")]
    public void Tests_of_a_safe_s_payment_permit_no_refund(string more, string outcome)
    {
        var rules = Written.Lines($"permit transfer at {Safe} calling {Execution} where arg1 = {Bob}, arg2 <= 7{more}");
        SigningReading Pays(int gasPrice) =>
            Read(Safe, CallData.Of(Execution, Bob, 7, Array.Empty<byte>(), 0, 0, int.MaxValue, gasPrice, Usdc, Unknown, new byte[65]));

        Assert.Equal("permitted", rules.Say(Pays(gasPrice: 0)));
        Assert.Equal(outcome, rules.Say(Pays(gasPrice: int.MaxValue)));
    }
}
