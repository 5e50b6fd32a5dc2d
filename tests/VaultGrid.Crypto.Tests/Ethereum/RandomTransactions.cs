using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto.Tests;

/// <summary>Transactions of every form with a chain, from a seed.</summary>
internal sealed class RandomTransactions(SeededBytes random)
{
    public EthereumTransaction Next()
    {
        var (nonce, gas, value, data) = (
            (ulong)random.NextInt(int.MaxValue),
            (ulong)random.NextInt(int.MaxValue),
            Number(),
            random.Next(random.NextInt(4) * random.NextInt(100))
        );
        EthereumAddress? to = data.Length > 0 && random.NextInt(5) == 0 ? null : Address();
        var (chain, low, high) = ((ulong)random.NextInt(int.MaxValue) + 1, Number(), Number());
        if (low > high)
            (low, high) = (high, low);
        return random.NextInt(5) switch
        {
            0 => new Eip155Transaction
            {
                ChainId = chain,
                Nonce = nonce,
                GasPrice = low,
                GasLimit = gas,
                To = to,
                Value = value,
                Data = data,
            },
            1 => new Eip2930Transaction
            {
                ChainId = chain,
                Nonce = nonce,
                GasPrice = low,
                GasLimit = gas,
                To = to,
                Value = value,
                Data = data,
                AccessList = AccessList(),
            },
            2 => new Eip1559Transaction
            {
                ChainId = chain,
                Nonce = nonce,
                MaxPriorityFeePerGas = low,
                MaxFeePerGas = high,
                GasLimit = gas,
                To = to,
                Value = value,
                Data = data,
                AccessList = AccessList(),
            },
            3 => new Eip4844Transaction
            {
                ChainId = chain,
                Nonce = nonce,
                MaxPriorityFeePerGas = low,
                MaxFeePerGas = high,
                GasLimit = gas,
                To = Address(),
                Value = value,
                Data = data,
                AccessList = AccessList(),
                MaxFeePerBlobGas = Number(),
                BlobVersionedHashes = Several(1, () => new Hash256([1, .. random.Next(31)])),
            },
            _ => new Eip7702Transaction
            {
                ChainId = chain,
                Nonce = nonce,
                MaxPriorityFeePerGas = low,
                MaxFeePerGas = high,
                GasLimit = gas,
                To = Address(),
                Value = value,
                Data = data,
                AccessList = AccessList(),
                Authorizations = Several(1, Authorization),
            },
        };
    }

    public EthereumAddress Address() => new(random.Next(20));

    /// <summary>Of every length, zero and the largest included.</summary>
    public UInt256 Number() => random.NextInt(20) == 0 ? UInt256.MaxValue : UInt256.FromBigEndian(random.Next(random.NextInt(33)));

    public Eip7702Authorization Authorization()
    {
        using var key = random.PrivateKey();
        var unsigned = new Eip7702Authorization(
            (ulong)random.NextInt(3),
            Address(),
            (ulong)random.NextInt(1000),
            key.SignDeterministic(new byte[32])
        );
        return unsigned with { Signature = key.SignDeterministic(unsigned.SigningHash.ToArray()) };
    }

    private AccessListEntry[] AccessList() =>
        Several(0, () => new AccessListEntry(Address(), Several(0, () => new Hash256(random.Next(32)))));

    private T[] Several<T>(int least, Func<T> make) => [.. Enumerable.Range(0, least + random.NextInt(3)).Select(_ => make())];
}
