using System.Security.Cryptography;

namespace VaultGrid.Dpk;

/// <summary>A device's proof that the holder of a SIM card asks for a token for this wallet.</summary>
internal sealed record SimProof(string Transaction, EthereumAddress Wallet, byte[] Mac)
{
    private const int TransactionLimit = 300;

    public static SimProof Of(DpkNetwork network, string transaction, EthereumAddress wallet, SecretBytes nafKey) =>
        new(transaction, wallet, nafKey.Proof("dpk-sim", network.Statement("dpk-sim", wallet.AsSpan())));

    public static Outcome<SimProof> Decode(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var (transaction, wallet, mac) = (
            reader.Text(TransactionLimit),
            reader.Fixed(EthereumAddress.Size).ToArray(),
            reader.Fixed(Secrets.Length).ToArray()
        );
        return reader.End("the SIM card's proof", out var refusal) ? new SimProof(transaction, new EthereumAddress(wallet), mac) : refusal;
    }

    public byte[] ToBytes() => new WireWriter().Text(Transaction).Fixed(Wallet.ToArray()).Fixed(Mac).ToArray();

    public bool IsBy(SecretBytes nafKey, DpkNetwork network) =>
        CryptographicOperations.FixedTimeEquals(Mac, Of(network, Transaction, Wallet, nafKey).Mac);
}
