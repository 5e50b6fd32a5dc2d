using VaultGrid.Chain;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The assets that an account knows: the coin, well-known tokens, and those of its key's rules and of the chain's settings.
/// </summary>
internal sealed class ChainAssets
{
    private readonly ChainFamily _family;

    // Every name that any source gives, since two sources may give one symbol to two contracts.
    private readonly IReadOnlyList<Asset> _named;

    /// <summary>The coin comes first. Where a contract has several names, the first counts.</summary>
    public ChainAssets(ChainFamily family, IEnumerable<Asset> named)
    {
        _family = family;
        _named = [.. named];
        All = [.. _named.DistinctBy(asset => asset.ContractAddress)];
    }

    /// <summary>The coin, then each token once.</summary>
    public IReadOnlyList<Asset> All { get; }

    /// <summary>The asset that an order means by a symbol or a contract; the coin for null.</summary>
    public Outcome<Asset> Find(string? written)
    {
        if (written is null)
            return All[0];
        var name = PastedText.Trim(written);
        var meant = Contracts(name).Select(Of).ToList();
        if (meant is [var only])
            return only;
        if (meant.Count > 1)
            return Clash(meant);

        if (_family.LooksLikeContract(name))
        {
            if (!_family.ReadAddress(name).Is(out var contract, out var refusal))
                return refusal with { Detail = $"the asset is neither a symbol nor a contract ({refusal.Detail})" };
            if (All.FirstOrDefault(asset => asset.ContractAddress == contract) is { } token)
                return token;
        }

        var known = string.Join(", ", All.Select(asset => asset.Symbol));
        return new Refusal(
            RefusalCode.ChainUnknown,
            $"the account knows no such asset, only {known}; a 'token' line in the key's rules adds one"
        );
    }

    /// <summary>An asset as payments record it. A token whose symbol also means another asset goes by its contract.</summary>
    public AssetUnit UnitOf(Asset asset) =>
        asset.ContractAddress is { } contract && Contracts(asset.Symbol).Skip(1).Any()
            ? asset.Unit() with
            {
                Symbol = contract,
            }
            : asset.Unit();

    /// <summary>The same by contract, or the coin for null. Null for a token that isn't known.</summary>
    public AssetUnit? UnitOf(string? contract) =>
        All.FirstOrDefault(asset => asset.ContractAddress == contract) is { } known ? UnitOf(known) : null;

    /// <summary>The asset of a contract. An unknown token is named by its contract, and counted in its smallest units.</summary>
    public AssetUnit UnitOrContractOf(string? contract) => UnitOf(contract) ?? new AssetUnit(contract!, 0, contract);

    /// <summary>A move with the symbol and the decimals of its asset, where they are known.</summary>
    public AssetMove Named(AssetMove move) => move with { Asset = UnitOf(move.Asset.Contract) ?? move.Asset };

    private static Refusal Clash(List<Asset> meant)
    {
        var each = string.Join(" and ", meant.Select(asset => asset.ContractAddress ?? "the chain's coin"));
        var orCoin = meant[0].ContractAddress is null ? ", or no asset for the coin" : "";
        return new Refusal(
            RefusalCode.InputMalformed,
            $"the asset's symbol stands for {each}: give the token's contract as the asset{orCoin}"
        );
    }

    private Asset Of(string? contract) => All.First(asset => asset.ContractAddress == contract);

    private IEnumerable<string?> Contracts(string symbol) =>
        _named.Where(asset => Token.AreAlike(asset.Symbol, symbol)).Select(asset => asset.ContractAddress).Distinct();
}
