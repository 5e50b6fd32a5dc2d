using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

public sealed class EthereumReadingTests
{
    [Fact]
    public void A_payment_is_told_with_whole_addresses_and_nothing_else()
    {
        var transaction = Transaction(Bob, [], 1_500_000_000_000_000_000, gas: 21_000);
        var reading = EthereumReading.Of(transaction, Account, TokenBook.BuiltIn);
        var effect = Assert.Single(reading.Effects);
        Assert.Equal($"pays 1.5 ETH to {Bob}", effect.Text);
        Assert.Equal((EffectKind.Transfer, "eip155:1", Effect.Coin, Bob), (effect.Kind, effect.Chain, effect.Asset, effect.Beneficiary));
        Assert.Equal(1_500_000_000_000_000_000ul, effect.Amount!.Value);
        Assert.Null(effect.Contract);
        Assert.Equal(new SigningPart(Account, transaction.SigningHash), Assert.Single(reading.Parts));
        Assert.Equal("eip155:1", reading.Chain);
        Assert.Equal(630_000_000_000_000ul, reading.Fee);
        Assert.Equal(["eip155:1/nonce/7"], reading.Spends);
        Assert.Empty(reading.Warnings);
    }

    [Fact]
    public void Every_known_function_has_its_selector_and_its_kind()
    {
        foreach (var (selector, signature, contract, arguments, kind) in Functions)
        {
            var data = CallData.Of(signature, arguments);
            Assert.Equal(selector, Convert.ToHexStringLower(data[..4]));
            var effect = Assert.Single(Read(contract, data).Effects);
            Assert.True(kind == effect.Kind, $"{signature}: {effect.Text}");
            Assert.DoesNotContain("malformed", effect.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_token_payment_has_all_that_rules_ask_for()
    {
        var data = Payment(5_250_000);
        var effect = Assert.Single(Read(Usdc, data).Effects);
        Assert.Equal($"pays 5.25 USDC ({Usdc}) to {Bob}", effect.Text);
        Assert.Equal(
            (Usdc, Usdc, Bob, null, "0xa9059cbb"),
            (effect.Asset, effect.Contract, effect.Beneficiary, effect.Source, effect.Function)
        );
        Assert.Equal(5_250_000ul, effect.Amount!.Value);
        Assert.Equal(data[4..], effect.Arguments.ToArray());
        Assert.Equal($"pays 5250000 smallest units of the token {Unknown} to {Bob}", Assert.Single(Read(Unknown, data).Effects).Text);
    }

    [Fact]
    public void An_unlimited_allowance_is_said_loudly()
    {
        var reading = Read(Usdc, CallData.Of("approve(address,uint256)", Bob, UInt256.MaxValue));
        Assert.Null(Assert.Single(reading.Effects).Amount);
        Assert.StartsWith("UNLIMITED: lets " + Bob, reading.Effects[0].Text, StringComparison.Ordinal);
        Assert.StartsWith("UNLIMITED APPROVAL: " + Bob, reading.Warnings[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Approving_zero_takes_back_what_a_known_token_allows_and_may_give_an_nft_away()
    {
        var data = CallData.Of("approve(address,uint256)", Bob, 0);
        Assert.Equal(EffectKind.Revocation, Assert.Single(Read(Usdc, data).Effects).Kind);
        var unsure = Assert.Single(Read(Unknown, data).Effects);
        Assert.Equal((EffectKind.Allowance, (UInt256)1), (unsure.Kind, unsure.Amount!.Value));
        var moved = Assert.Single(Read(Unknown, CallData.Of("transferFrom(address,address,uint256)", Alice, Bob, 0)).Effects);
        Assert.Equal(1ul, moved.Amount!.Value);
        Assert.EndsWith(", or its number 0 if it is an NFT", moved.Text, StringComparison.Ordinal);
        Assert.Equal(EffectKind.Revocation, Assert.Single(Read(Unknown, CallData.Of("approve(address,uint256)", Nobody, 5)).Effects).Kind);
    }

    [Fact]
    public void Coins_that_come_with_a_call_are_an_effect_of_their_own()
    {
        Assert.Equal([EffectKind.Transfer, EffectKind.Call], Read(Unknown, [1, 2, 3, 4], 5).Effects.Select(effect => effect.Kind));
        Assert.Equal(
            $"wraps 0.000000000000000005 ETH in WETH ({Weth})",
            Assert.Single(Read(Weth, CallData.Of("deposit()"), 5).Effects).Text
        );
        Assert.Equal(
            [EffectKind.Transfer, EffectKind.Call],
            Read(Unknown, CallData.Of("deposit()"), 5).Effects.Select(effect => effect.Kind)
        );
    }

    [Fact]
    public void A_safe_transaction_is_what_the_safe_does()
    {
        var effect = Assert.Single(Read(Safe, Executes(Usdc, Payment(1_000_000))).Effects);
        Assert.Equal((Safe, Bob, Usdc, Usdc), (effect.Source, effect.Beneficiary, effect.Asset, effect.Contract));
        Assert.Equal(
            $"pays 1 USDC ({Usdc}) of {Safe} to {Bob}",
            Assert
                .Single(Read(Safe, Executes(Usdc, CallData.Of("transferFrom(address,address,uint256)", Safe, Bob, 1_000_000))).Effects)
                .Text
        );
        Assert.Equal(
            $"pays 0.000000000000000003 ETH of {Safe} to {Bob}",
            Assert.Single(Read(Safe, Executes(Bob, [], value: 3)).Effects).Text
        );
    }

    [Fact]
    public void A_batch_of_a_safe_is_unpacked_whole()
    {
        var batch = CallData.Of(
            "multiSend(bytes)",
            CallData.Batch(
                (0, Usdc, 0, Payment(1)),
                (0, Bob, 2, []),
                (0, Safe, 0, CallData.Of("addOwnerWithThreshold(address,uint256)", Bob, 1))
            )
        );
        var effects = Read(Safe, Executes(CallOnly, batch, operation: 1)).Effects;
        Assert.Equal([EffectKind.Transfer, EffectKind.Transfer, EffectKind.Ownership], effects.Select(effect => effect.Kind));
        Assert.All(effects, effect => Assert.Equal((Safe, Bob), (effect.Source, effect.Beneficiary)));
    }

    [Fact]
    public void The_zero_address_means_the_safe_itself_only_since_version_1_5()
    {
        var batch = CallData.Of("multiSend(bytes)", CallData.Batch((0, Nobody, 0, CallData.Of("changeThreshold(uint256)", 1))));
        Assert.Equal(
            Safe,
            Assert.Single(Read(Safe, Executes("0xA83c336B20401Af773B6219BA5027174338D1836", batch, operation: 1)).Effects).Contract
        );
        Assert.Equal(Nobody, Assert.Single(Read(Safe, Executes(CallOnly, batch, operation: 1)).Effects).Contract);
    }

    [Fact]
    public void Code_that_runs_with_an_accounts_power_is_a_delegation()
    {
        var alone = Read(Safe, Executes(Unknown, Payment(1), operation: 1));
        Assert.Equal(
            (EffectKind.Delegation, Unknown, Safe),
            (alone.Effects[0].Kind, alone.Effects[0].Beneficiary, alone.Effects[0].Source)
        );
        Assert.StartsWith("DELEGATECALL", alone.Warnings[0], StringComparison.Ordinal);

        // Inside of a batch, and a batch that isn't whole, it is no other.
        var inside = CallData.Of("multiSend(bytes)", CallData.Batch((1, Unknown, 0, Payment(1))));
        Assert.Equal(EffectKind.Delegation, Assert.Single(Read(Safe, Executes(CallOnly, inside, operation: 1)).Effects).Kind);
        var cut = CallData.Of("multiSend(bytes)", CallData.Batch((0, Usdc, 0, Payment(1)))[..^1]);
        Assert.Equal(EffectKind.Delegation, Assert.Single(Read(Safe, Executes(CallOnly, cut, operation: 1)).Effects).Kind);
    }

    [Fact]
    public void A_safe_that_pays_for_gas_pays_without_limit()
    {
        var reading = Read(Safe, Executes(Usdc, Payment(1), gasPrice: 1));
        Assert.Null(reading.Effects[1].Amount);
        Assert.Equal((Effect.Coin, null, Safe), (reading.Effects[1].Asset, reading.Effects[1].Beneficiary, reading.Effects[1].Source));
    }

    [Fact]
    public void A_delegation_names_account_and_code()
    {
        using var key = PrivateKey.Take(SomeHash.ToArray()).Value;
        Eip7702Authorization Sign(ulong chain, string code)
        {
            var unsigned = new Eip7702Authorization(chain, EthereumAddress.Parse(code).Value, 8, key.SignDeterministic(new byte[32]));
            return unsigned with { Signature = key.SignDeterministic(unsigned.SigningHash.ToArray()) };
        }

        var transaction = new Eip7702Transaction
        {
            ChainId = 1,
            Nonce = 7,
            To = EthereumAddress.Parse(Bob).Value,
            Value = 1,
            GasLimit = 200_000,
            MaxFeePerGas = 30_000_000_000,
            MaxPriorityFeePerGas = 1,
            Authorizations = [Sign(0, Unknown), Sign(1, Nobody)],
        };
        var effects = EthereumReading.Of(transaction, Account, TokenBook.BuiltIn).Effects;
        Assert.Equal([EffectKind.Delegation, EffectKind.Revocation, EffectKind.Transfer], effects.Select(effect => effect.Kind));
        Assert.Equal(
            ("eip155:*", Unknown, EthereumAddress.Of(key.PublicKey).ToString()),
            (effects[0].Chain, effects[0].Beneficiary, effects[0].Source)
        );
    }

    [Fact]
    public void A_creation_is_a_deployment_with_the_hash_of_its_code()
    {
        var effects = Read(null, [0x60, 0], 5).Effects;
        Assert.Equal([EffectKind.Deployment, EffectKind.Transfer], effects.Select(effect => effect.Kind));
        Assert.Contains(Hex.Encode(Keccak256.Hash([0x60, 0])), effects[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_chain_it_can_happen_again_on_every_chain()
    {
        var transaction = new LegacyTransaction
        {
            Nonce = 7,
            GasPrice = 30_000_000_000,
            GasLimit = 21_000,
            To = EthereumAddress.Parse(Bob).Value,
            Value = 1_000_000_000_000_000_000,
        };
        var reading = EthereumReading.Of(transaction, Account, TokenBook.BuiltIn);
        Assert.Equal("eip155:*", reading.Chain);
        Assert.Empty(reading.Spends);
        Assert.StartsWith("bound to no chain", reading.Warnings[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Whoever_knows_the_accounts_address_sees_what_is_its_own()
    {
        var reading = Read(Usdc, CallData.Of("transferFrom(address,address,uint256)", Alice, Bob, 5));
        Assert.Equal(Alice, reading.Effects[0].Source);
        Assert.Null(reading.SeenBy(Alice).Effects[0].Source);
        Assert.Equal(Alice, reading.SeenBy(Bob).Effects[0].Source);
    }

    [Fact]
    public void Only_what_a_call_is_known_to_do_says_whom_it_benefits()
    {
        var effect = Assert.Single(Read(Unknown, CallData.Of("deposit(uint256,address)", 5, Bob)).Effects);
        Assert.Equal((EffectKind.Call, null, null), (effect.Kind, effect.Beneficiary, effect.Asset));
        Assert.Contains($"the shares go to {Bob}", effect.Text, StringComparison.Ordinal);
    }
}
