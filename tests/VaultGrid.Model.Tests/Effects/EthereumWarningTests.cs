using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Effects.EthereumSamples;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Mistakes that cost somebody money, and what would have been said.</summary>
public sealed class EthereumWarningTests
{
    private const ulong Ether = EtherAmount.WeiPerEther;

    [Fact]
    public void Gas_that_the_chain_refuses_is_told()
    {
        AssertWarns("above 16777216 (EIP-7825)", Transaction(Bob, [], Ether, gas: 16_777_217));
        AssertWarns("below 21160,", Transaction(Bob, [1, 2, 3, 4], gas: 21_159));
        AssertWarns("below 21000", Transaction(Bob, [], Ether, gas: 20_999));
        AssertWarns("more than 49152 (EIP-3860)", Transaction(null, new byte[49_153], gas: 3_000_000));
        AssertQuiet("EIP", Transaction(null, new byte[49_152], gas: 3_000_000));
        AssertQuiet("EIP-7825", Transaction(Bob, [], Ether, chain: 42161, gas: 30_000_000));
    }

    [Fact]
    public void Exchanged_fields_and_units_are_told()
    {
        var exchanged = new Eip155Transaction
        {
            ChainId = 1,
            Nonce = 0,
            GasPrice = 21_000,
            GasLimit = 30_000_000_000,
            To = EthereumAddress.Parse(Bob).Value,
            Value = Ether,
        };
        AssertWarns("look exchanged", exchanged);
        var gwei = new Eip155Transaction
        {
            ChainId = 1,
            Nonce = 0,
            GasPrice = 30,
            GasLimit = 21_000,
            To = EthereumAddress.Parse(Bob).Value,
            Value = Ether,
        };
        AssertWarns("if gwei are meant", gwei);
        AssertWarns("less than a gwei", Transaction(Bob, [], 1, gas: 21_000));
    }

    [Fact]
    public void A_fee_above_a_tenth_of_the_payment_is_told()
    {
        // 21,000 gas at 30 gwei are 0.00063 ETH.
        AssertWarns("more than a tenth", Transaction(Bob, [], 6_299_999_999_999_999, gas: 21_000));
        AssertQuiet("tenth", Transaction(Bob, [], 6_300_000_000_000_000, gas: 21_000));
    }

    [Fact]
    public void Payments_to_where_nobody_gets_them_back_are_told()
    {
        AssertWarns("coins that are sent there are lost", Transaction(Usdc, [], Ether));
        AssertWarns("is a token's contract", Transaction(Usdc, CallData.Of("transfer(address,uint256)", Weth, 5)));
        AssertWarns("tokens sent there are lost", Transaction(Usdc, CallData.Of("transfer(address,uint256)", Nobody, 5)));
        AssertWarns("zero address: what is sent", Transaction(Nobody, [], Ether));
        AssertQuiet("lost", Transaction(Weth, [], Ether));
    }

    [Fact]
    public void More_blobs_than_a_block_takes_are_told()
    {
        Eip4844Transaction With(int blobs) =>
            new()
            {
                ChainId = 1,
                Nonce = 0,
                To = EthereumAddress.Parse(Bob).Value,
                Value = Ether,
                GasLimit = 21_000,
                MaxFeePerGas = 30_000_000_000,
                MaxPriorityFeePerGas = 1,
                MaxFeePerBlobGas = 1,
                BlobVersionedHashes = [.. Enumerable.Repeat(new VaultGrid.Crypto.Hash256([1, .. new byte[31]]), blobs)],
            };
        AssertWarns("more than 6 blobs", With(7));
        AssertQuiet("blobs", With(6));
        Assert.Equal(630_000_000_000_000ul + (6 * 131_072), EthereumReading.Of(With(6), Account, TokenBook.BuiltIn).Fee);
    }

    private static void AssertWarns(string what, EthereumTransaction transaction) =>
        Assert.Contains(EthereumReading.Of(transaction, Account, TokenBook.BuiltIn).Warnings, warning =>
            warning.Contains(what, StringComparison.Ordinal)
        );

    private static void AssertQuiet(string what, EthereumTransaction transaction) =>
        Assert.DoesNotContain(EthereumReading.Of(transaction, Account, TokenBook.BuiltIn).Warnings, warning =>
            warning.Contains(what, StringComparison.Ordinal)
        );
}
