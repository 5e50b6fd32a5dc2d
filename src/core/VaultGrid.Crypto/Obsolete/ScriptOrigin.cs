namespace VaultGrid.Crypto.Bitcoin;

/// <summary>What a PSBT tells signers about a script of their own, so that they can derive it themselves.</summary>
/// <param name="Script">The script that locks the output.</param>
/// <param name="Keys">Its keys with their paths; of a taproot output the internal key alone, as 32 bytes.</param>
public sealed record ScriptOrigin(LockingScript Script, IReadOnlyList<KeyOrigin> Keys)
{
    /// <summary>The script whose hash a P2SH or P2WSH output holds; empty for others.</summary>
    public ReadOnlyMemory<byte> Inner { get; init; }
}
