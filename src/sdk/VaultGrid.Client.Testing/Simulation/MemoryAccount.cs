using System.Text;
using VaultGrid.Model.Rules;

namespace VaultGrid.Client.Testing;

/// <summary>An account with its key.</summary>
internal sealed class MemoryAccount
{
    // The curve's generator: the key's root has the private key 1, and differs from other keys by its chain code.
    private static readonly PublicKey Generator = PublicKey
        .Parse(Convert.FromHexString("0279BE667EF9DCBBAC55A06295CE870B07029BFCDB2DCE28D959F2815B16F81798"))
        .Value;

    private readonly ClusterId _cluster;
    private readonly KeyId _key;

    public MemoryAccount(MemoryWallet wallet, string name, ClusterId cluster, KeyId key, DerivationPath path, PolicyRules? rules)
    {
        (Wallet, Name, _cluster, _key, Path, Rules) = (wallet, name, cluster, key, path, rules);
        Address = AddressAt(path);
        Payments = new MemoryPayments(this);
        Batches = new MemoryBatches(this);
        Deposits = new MemoryDeposits(this);
    }

    public MemoryWallet Wallet { get; }

    public string Name { get; }

    public DerivationPath Path { get; }

    public string Address { get; }

    public PolicyRules? Rules { get; }

    public MemoryPayments Payments { get; }

    public MemoryBatches Batches { get; }

    public MemoryDeposits Deposits { get; }

    public WalletAccountStatus Status =>
        new()
        {
            Name = Name,
            Chain = MemoryChain.Id,
            Address = Address,
            Path = Path.ToString(),
            Clusters = [_cluster],
            KeyId = _key,
            Key = KeyHash,
            Payments = Payments.All.Count,
        };

    private Hash256 KeyHash => Hash256.Sha256(Encoding.UTF8.GetBytes($"{_cluster}/{_key}"));

    // Without a private key no step can be hardened.
    public string AddressAt(DerivationPath path)
    {
        uint[] steps = [.. path.Steps.ToArray().Select(step => step & ~DerivationPath.Hardened)];
        return EthereumAddress.Of(ExtendedPublicKey.Root(Generator, KeyHash.AsSpan()).Derive(steps).Value.PublicKey).ToString();
    }

    /// <summary>What payments under way, and some more that are being ordered, leave of an asset.</summary>
    public UInt256 Available(MemoryAsset asset, IEnumerable<MemoryPayment> more) =>
        Wallet.Chain.BalanceOf(Address, asset).Minus(Payments.All.Concat(more).Select(payment => payment.Reserved(asset)).Total());

    public Page<AssetBalance> Balances() =>
        new(
            [
                .. Wallet.Chain.Assets.Select(asset => new AssetBalance(
                    asset.Symbol,
                    asset.Format(Wallet.Chain.BalanceOf(Address, asset)),
                    asset.Format(Available(asset, [])),
                    asset.Contract?.ToString()
                )),
            ],
            null
        );
}
