using VaultGrid.Agent.Ethereum;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Tests.Ethereum;

/// <summary>The nonces that the agent hands out by itself.</summary>
public sealed class NodeLedgerTests(AgentGrid grid)
{
    [Theory]
    [InlineData(true, 2UL)]
    [InlineData(false, 1UL)]
    public async Task Next_send_leaves_the_nonce_of_the_accounts_own_authorisation_alone(bool isOwn, ulong next)
    {
        using PrivateKey key = PrivateKey.Generate(),
            stranger = PrivateKey.Generate();
        var (chain, code, time) = (grid.Local.Chain!, TestAccount.NewAddress(), TimeProvider.System);
        var unsigned = new Eip7702Authorization(chain.ChainId, code, 1, key.Sign(new byte[32]));
        var transaction = new Eip7702Transaction
        {
            ChainId = chain.ChainId,
            Nonce = 0,
            GasLimit = 100_000,
            To = code,
            Value = 0,
            MaxFeePerGas = 10,
            MaxPriorityFeePerGas = 1,
            Authorizations = [unsigned with { Signature = (isOwn ? key : stranger).Sign(unsigned.SigningHash.ToArray()) }],
        };
        var journal = SendJournal.Open(grid.NewFolder()).Value;
        journal.Store(SendRecord.FromJson(SendRecordTests.Version1)! with { Wallet = null, Transaction = transaction });

        var ledger = new NodeLedger(chain.Client, EthereumAddress.Of(key.PublicKey), journal, time);

        Assert.Equal(next, (await ledger.NextAsync(transaction, time.GetTimestamp())).Value);
    }
}
