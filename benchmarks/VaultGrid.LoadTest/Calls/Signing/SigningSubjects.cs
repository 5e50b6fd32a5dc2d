using System.Globalization;
using System.Security.Cryptography;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.LoadTest;

/// <summary>What is signed: random digests, or, since rules permit none, an account's transfers that no chain will ever take.</summary>
internal sealed class SigningSubjects
{
    private const string Evm = "eip155:";

    // No account reaches such a nonce.
    private const long FarNonce = 1L << 52;

    private readonly (ulong Chain, DerivationPath Path, EthereumAddress To)? _transfer;
    private long _count = RandomNumberGenerator.GetInt32(int.MaxValue) * (1L << 20);

    public SigningSubjects(WalletAccountStatus? account, string? payee)
    {
        if (account is null)
            return;
        if (!account.Chain.StartsWith(Evm, StringComparison.Ordinal))
            throw new UsageException($"'{account.Name}' is not on an EVM chain, so it can only pay: give --mix pay=1");
        _transfer = (
            ulong.Parse(account.Chain[Evm.Length..], CultureInfo.InvariantCulture),
            DerivationPath.Parse(account.Path).Value,
            EthereumAddress.Parse(payee ?? account.Address).OrEnd("--to")
        );
    }

    public SignInput Next()
    {
        var number = Interlocked.Increment(ref _count);
        if (_transfer is not var (chain, path, to))
        {
            var own = DerivationPath.Parse($"m/44'/60'/0'/0/{number % 1_000_000}").Value;
            return new SignInput(SigningAlgorithm.EcdsaSecp256k1, RandomNumberGenerator.GetBytes(Hash256.Length)) { Path = own };
        }

        var transfer = new Eip1559Transaction
        {
            ChainId = chain,
            Nonce = (ulong)(FarNonce + number),
            To = to,
            Value = 1,
            GasLimit = 21_000,
            MaxFeePerGas = 1,
            MaxPriorityFeePerGas = 0,
        };
        return new SignInput(SigningAlgorithm.EthereumTransaction, transfer.EncodeUnsigned()) { Path = path };
    }
}
