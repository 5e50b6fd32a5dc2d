using System.Security.Cryptography;
using System.Text;
using VaultGrid.Model.Effects;

namespace VaultGrid.Client.Testing;

/// <summary>The coin, or a token.</summary>
internal sealed record MemoryAsset(string Symbol, int Decimals, EthereumAddress? Contract)
{
    /// <summary>As a policy's <c>token</c> line names it.</summary>
    public string Line => FormattableString.Invariant($"{MemoryChain.Id}/{Contract?.ToString() ?? "coin"} {Symbol} {Decimals}");

    public Outcome<UInt256> UnitsOf(string amount) => WrittenAmount.Read(amount, Decimals, Symbol);

    public string Format(UInt256 units) => EtherAmount.Scale(units, Decimals);
}

/// <summary>An EVM chain as far as a wallet sees it: assets, balances and the height.</summary>
internal sealed class MemoryChain
{
    public const string Name = "local";
    public const ulong Number = 31337;
    public const string Id = "eip155:31337";

    private readonly Dictionary<(string Address, MemoryAsset Asset), UInt256> _balances = [];
    private readonly List<MemoryAsset> _assets =
    [
        Coin,
        new("USDC", 6, EthereumAddress.Parse("0x5FbDB2315678afecb367f032d93F642f64180aa3").Value),
    ];

    public static MemoryAsset Coin { get; } = new("ETH", 18, null);

    public static WalletChain Status { get; } = new(Name, Id, Coin.Symbol);

    public IReadOnlyList<MemoryAsset> Assets => _assets;

    public PaymentBlock Head { get; private set; } = new(0, NewHash());

    public long Final { get; private set; }

    public static string NewHash() => Hex.Encode(RandomNumberGenerator.GetBytes(Hash256.Length));

    public static EthereumAddress AddressOf(string label) =>
        EthereumAddress.Parse(Hex.Encode(Hash256.Sha256(Encoding.UTF8.GetBytes(label)).AsSpan()[..20])).Value;

    public Outcome<string> AddToken(string symbol, int decimals)
    {
        if (!Token.IsSymbol(symbol) || Find(symbol).Refusal is null)
            return Refusals.Malformed($"'{symbol}' is no symbol, or is taken");
        _assets.Add(new MemoryAsset(symbol, decimals, AddressOf(symbol)));
        return AddressOf(symbol).ToString();
    }

    /// <summary>An asset by its symbol or contract; the coin for none.</summary>
    public Outcome<MemoryAsset> Find(string? written)
    {
        var name = PastedText.Trim(written ?? Coin.Symbol);
        var found = _assets.Find(asset =>
            Token.AreAlike(asset.Symbol, name) || name.Equals(asset.Contract?.ToString(), StringComparison.OrdinalIgnoreCase)
        );
        return found is null
            ? new Refusal(
                RefusalCode.ChainUnknown,
                $"the account knows no such asset, only {string.Join(", ", _assets.Select(asset => asset.Symbol))}"
            )
            : found;
    }

    public UInt256 BalanceOf(string address, MemoryAsset asset) => _balances.GetValueOrDefault((address, asset));

    public void Credit(string address, MemoryAsset asset, UInt256 amount) =>
        _balances[(address, asset)] = BalanceOf(address, asset).Plus(amount);

    public void Debit(string address, MemoryAsset asset, UInt256 amount) =>
        _balances[(address, asset)] = BalanceOf(address, asset).Minus(amount);

    public void AddBlock() => Head = new PaymentBlock(Head.Number + 1, NewHash());

    public void Finalise() => Final = Head.Number;
}
