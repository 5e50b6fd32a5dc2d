using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Chain.Tests;

/// <summary>What a simulation relies on in both families.</summary>
public sealed class MemoryChainTests
{
    [Theory, InlineData("evm"), InlineData("bitcoin")]
    public void Transfers_are_those_of_the_present_blocks(string family)
    {
        var chain = NewChain(family);
        var payee = chain.StrangerAddress(7);
        var dropped = chain.Pay(payee, 5000);
        chain.DropPool();
        var paid = new Transfer(chain.Pay(payee, 5000), 1, payee, 5000) { From = chain.PayerAddress(0) };
        Assert.NotEqual(dropped, paid.Hash);
        chain.IsCongested = true;
        chain.Mine(2);
        Assert.Equal([paid], chain.Transfers.Where(transfer => transfer.To == payee));

        chain.Reorganise(2);
        Assert.Empty(chain.Transfers);
        Assert.Equal([paid.Hash], chain.Waiting);
        chain.Mine();
        Assert.Equal([paid with { Height = 4 }], chain.Transfers.Where(transfer => transfer.To == payee));
        Assert.Equal(5000, chain.BalanceOf(payee));
    }

    // The digests are frozen, because hash codes differ only from one process to the next.
    [Theory]
    [InlineData("evm", """{"method":"eth_getBlockByNumber","params":["latest",true]}""", "0x2aada252cf50e4a1")]
    [InlineData("bitcoin", """{"method":"getbestblockhash"}""", "0x727b98c250d82307")]
    public void The_same_steps_give_the_same_blocks_in_every_process(string family, string request, string digest)
    {
        var chain = NewChain(family);
        for (var round = 0; round < 20; round++)
        {
            for (var payer = 0; payer < MemoryChain.Payers; payer++)
                chain.Pay(chain.StrangerAddress(round), 5000, payer);
            chain.Mine(2);
            chain.Reorganise(round % 3);
        }

        var answer = chain.AddNode().Answer("/", Encoding.UTF8.GetBytes(request));
        Assert.Equal(digest, Hash256.Sha256(answer).ToString()[..18]);
    }

    private static MemoryChain NewChain(string family)
    {
        var time = new ManualTime(DateTimeOffset.UnixEpoch.AddYears(55));
        return family == "evm" ? new MemoryEvm(time) : new MemoryBitcoin(time);
    }
}
