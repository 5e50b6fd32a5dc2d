using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Client.Tests;

/// <summary>One total in money over a coin and a token, as enclaves count it.</summary>
public sealed class MoneyLimitTests(KeyGrid grid)
{
    private const string Payee = "70997970C51812dc3A010C7d01b50e0d17dc79C8",
        Play = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";

    private const ulong Milliether = 1_000_000_000_000_000;

    private ulong _nonce;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Coins_use_up_the_total_of_tokens_too(bool isShared)
    {
        var policy = PolicyOf(isShared ? "priced-shares" : "priced-copies");
        var reference = isShared ? await grid.ShareAsync(policy, KeyKind.Ecdsa) : await grid.CopyAsync(policy);
        var key = await grid.Desk.OpenAsync(reference, Cancel).Must();

        for (var payment = 0; payment < 3; payment++)
            await PayAsync(key, milliether: 280).Must();

        Refused(RefusalCode.PolicyRules, await PayAsync(key, tokens: 140));
        await PayAsync(key, tokens: 10).Must();
    }

    [Fact]
    public async Task New_price_leaves_what_was_spent()
    {
        var reference = await grid.CopyAsync(PolicyOf("repriced"));
        var key = await grid.Desk.OpenAsync(reference, Cancel).Must();
        for (var payment = 0; payment < 3; payment++)
            await PayAsync(key, milliether: 250).Must();

        await grid.ChangePolicyAsync(reference, policy => policy with { Rules = RulesAt(500) });

        key = await grid.Desk.OpenAsync(reference, Cancel).Must();
        Refused(RefusalCode.PolicyRules, await PayAsync(key, milliether: 310));
        await PayAsync(key, milliether: 290).Must();
    }

    private static PolicyRules RulesAt(int etherPrice) =>
        PolicyRules
            .CreateWithPrices(
                [PolicyRule.Understand("permit transfer total 900 USD in 1d fee 0.01 ETH by desk").Value],
                [PolicyToken.Understand("eip155:31337/coin ETH 18").Value, PolicyToken.Understand($"eip155:31337/{Play} PLAY 0").Value],
                [],
                [],
                [],
                [PolicyPrice.Understand($"ETH {etherPrice} USD 2026-12-01").Value, PolicyPrice.Understand("PLAY 1 USD 2026-12-01").Value]
            )
            .Value;

    private KeyPolicy PolicyOf(string name) =>
        grid.Policy(KeyId.Parse(name), SigningAlgorithm.EthereumTransaction, "m/0") with
        {
            Rules = RulesAt(1000),
        };

    private Task<Outcome<SignResult>> PayAsync(IKey key, ulong milliether = 0, ulong tokens = 0)
    {
        var transaction = new Eip1559Transaction
        {
            ChainId = 31337,
            Nonce = _nonce++,
            To = EthereumAddress.Parse(tokens > 0 ? Play : $"0x{Payee}").Value,
            Value = milliether * Milliether,
            Data = tokens > 0 ? Convert.FromHexString($"a9059cbb{Payee.PadLeft(64, '0')}{tokens:x64}") : [],
            GasLimit = 60_000,
            MaxFeePerGas = 1,
            MaxPriorityFeePerGas = 1,
        };
        var input = new SignInput(SigningAlgorithm.EthereumTransaction, transaction.EncodeUnsigned()) { Path = PathOf("m/0") };
        return key.SignAsync(input, Authorisation.OwnCall, Cancel);
    }
}
