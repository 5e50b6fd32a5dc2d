using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.LoadTest;

/// <summary>What the payee had before the load, by the word of a node of the chain and not the grid's.</summary>
internal sealed class PayeeBalance(ChainSettings chain, EthereumAddress payee, Asset asset, UInt256 each)
{
    private const int Tries = 10;

    private UInt256 _before;

    public static async Task<PayeeBalance> ReadAsync(
        Uri url,
        WalletAccountStatus account,
        PaymentStatus preview,
        CancellationToken cancellationToken
    )
    {
        var node = new NodeSettings { Url = url };
        var id = (await EvmChain.AskChainIdAsync(node, TimeProvider.System, cancellationToken)).OrEnd("--chain-node");
        if (account.Chain != $"eip155:{id}")
            throw new UsageException($"--chain-node is of eip155:{id}, and '{account.Name}' is on {account.Chain}");
        if (preview.To.Equals(account.Address, StringComparison.OrdinalIgnoreCase))
            throw new UsageException("--chain-node goes by the payee's balance, so --to must be another address than the account's");

        var settings = new ChainSettings { ChainId = id, Nodes = [node] };
        using var client = new EvmChain(settings);
        var asset = preview.Contract is { } contract
            ? (await client.TokenAsync(EthereumAddress.Parse(contract).Value, cancellationToken)).OrEnd("--chain-node")
            : new Asset(preview.Asset, 18, null);
        var balance = new PayeeBalance(
            settings,
            EthereumAddress.Parse(preview.To).Value,
            asset,
            asset.ParseAmount(preview.Amount).OrEnd("--amount")
        );
        balance._before = (await balance.NowAsync()).OrEnd("--chain-node");
        return balance;
    }

    /// <summary>Null where the payee has got just so many payments since.</summary>
    public async Task<string?> FindDifferenceAsync(int paid)
    {
        _ = each.TryMultiply((ulong)paid, out var sum);
        _ = _before.TryAdd(sum, out var expected);

        // This node may be a block behind the wallet's.
        for (var tried = 1; ; tried++, await Task.Delay(TimeSpan.FromSeconds(1)))
        {
            var isRead = (await NowAsync()).Is(out var now, out var refusal);
            if (isRead && now == expected)
                return null;
            if (tried == Tries)
                return isRead
                    ? $"{payee} has {asset.Format(now)}, and should have {asset.Format(expected)} after {paid} payments"
                    : $"--chain-node doesn't tell the payee's balance: {refusal!.Detail}";
        }
    }

    private async Task<Outcome<UInt256>> NowAsync()
    {
        using var client = new EvmChain(chain);
        return await client.BalanceAsync(payee, asset);
    }
}
