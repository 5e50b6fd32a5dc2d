using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.LocalGrid;

/// <summary>The calls of an ERC-20 token that anybody can mint.</summary>
public static class PlayToken
{
    private static readonly AbiFunction Mint = new("mint(address,uint256)");

    /// <summary>Deploys one.</summary>
    public static EvmCall Creation(string symbol, int decimals)
    {
        using var file = new StreamReader(typeof(PlayToken).Assembly.GetManifestResourceStream("PlayToken.hex")!);
        byte[] code = [.. Convert.FromHexString(file.ReadToEnd().Trim()), .. Abi.Encode(symbol, (ulong)decimals)];
        return new EvmCall(null, code);
    }

    /// <summary>Gives an address more of it.</summary>
    public static EvmCall Minting(Asset token, EthereumAddress address, UInt256 amount) =>
        new(token.Contract, Abi.Call(Mint, address, amount));
}
