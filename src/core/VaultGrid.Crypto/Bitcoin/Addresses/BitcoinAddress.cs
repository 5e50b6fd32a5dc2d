namespace VaultGrid.Crypto.Bitcoin;

/// <summary>A Bitcoin address of any form: a network and a locking script.</summary>
public sealed class BitcoinAddress : IEquatable<BitcoinAddress>
{
    private readonly string _text;

    private BitcoinAddress(BitcoinNetwork network, LockingScript script, string text) => (Network, Script, _text) = (network, script, text);

    /// <summary>
    /// The network. Older addresses (Base58) of testnet and regtest look alike, and read as <see cref="BitcoinNetwork.Testnet"/>.
    /// </summary>
    public BitcoinNetwork Network { get; }

    /// <summary>The script that locks what is paid to it.</summary>
    public LockingScript Script { get; }

    /// <summary>The address of a script; null where it has none.</summary>
    public static BitcoinAddress? Of(LockingScript script, BitcoinNetwork network)
    {
        ArgumentNullException.ThrowIfNull(script);
        var text = script.Kind switch
        {
            LockingScriptKind.P2pkh => Base58Address.Encode(Versions(network).Key, script.Payload),
            LockingScriptKind.P2sh => Base58Address.Encode(Versions(network).Script, script.Payload),
            _ when script.IsWitnessProgram && SegwitAddress.OfScript(network, script.Bytes.Span).Is(out var segwit, out _) =>
                segwit.ToString(),
            _ => null,
        };
        return text is null ? null : new BitcoinAddress(network, script, text);
    }

    /// <summary>Reads an address.</summary>
    /// <returns>The address, or <see cref="RefusalCode.InputMalformed"/>.</returns>
    public static Outcome<BitcoinAddress> Parse(string? text)
    {
        Span<byte> hash = stackalloc byte[Hash160.Size];
        if (text is not null && Base58Address.TryDecode(text, out var version, hash))
        {
            foreach (var network in (BitcoinNetwork[])[BitcoinNetwork.Mainnet, BitcoinNetwork.Testnet])
            {
                if (version == Versions(network).Key)
                    return new BitcoinAddress(network, LockingScript.P2pkh(hash), text);
                if (version == Versions(network).Script)
                    return new BitcoinAddress(network, LockingScript.P2shOf(hash), text);
            }

            return new Refusal(RefusalCode.InputMalformed, "not a Bitcoin address: it belongs to another chain");
        }

        return SegwitAddress.Parse(text).Is(out var segwit, out var refusal)
            ? new BitcoinAddress(segwit.Network, LockingScript.Of(segwit.ScriptPubKey), segwit.ToString())
            : new Refusal(refusal.Code, $"not a Bitcoin address: {refusal.Detail}");
    }

    /// <inheritdoc/>
    public bool Equals(BitcoinAddress? other) => other?._text == _text;

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as BitcoinAddress);

    /// <inheritdoc/>
    public override int GetHashCode() => _text.GetHashCode(StringComparison.Ordinal);

    /// <summary>The whole address as people copy it.</summary>
    public override string ToString() => _text;

    private static (byte Key, byte Script) Versions(BitcoinNetwork network) =>
        network switch
        {
            BitcoinNetwork.Mainnet => (0x00, 0x05),
            BitcoinNetwork.Testnet or BitcoinNetwork.Regtest => (0x6F, 0xC4),
            _ => throw new ArgumentOutOfRangeException(nameof(network), network, "Not a Bitcoin network."),
        };
}
