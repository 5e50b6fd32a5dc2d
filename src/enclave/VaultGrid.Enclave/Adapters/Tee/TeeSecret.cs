using System.Security.Cryptography;
using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>
/// The sealing key of a TEE: random, and wrapped under the processor's root key or under one that ends with this process. There is no
/// second way to it, so a node that loses the root key is replaced.
/// </summary>
/// <param name="device">The hardware.</param>
/// <param name="self">Its evidence of this program.</param>
/// <param name="isEphemeral">True to leave the processor's key alone.</param>
internal sealed class TeeSecret(TeeDevice device, OwnReport self, bool isEphemeral) : ISealingSecret
{
    private readonly SecretBytes? _ephemeral = isEphemeral ? SecretBytes.Random(Aes256Gcm.KeyLength) : null;

    /// <inheritdoc cref="IVaultAdapter.SealedTcb"/>
    public ulong? SealedTcb { get; private set; }

    private bool HasLevels => !isEphemeral && device.Kind == TeeKind.Snp;

    private ulong HighestTcb => HasLevels ? SevGuest.HighestTcb(self.Body.Span) : 0;

    /// <summary>Asks for the root key once, so that a machine without one is noticed before there is a store.</summary>
    /// <exception cref="AdapterException">It has none.</exception>
    public void Check() => WrappingKey(HighestTcb).Dispose();

    /// <inheritdoc/>
    public byte[] NewParameters()
    {
        var parameters = new TeeParameters(isEphemeral, HighestTcb, self.Measurement);
        using var key = SecretBytes.Random(Aes256Gcm.KeyLength);
        using var wrapping = WrappingKey(parameters.Tcb);
        return (parameters with { Wrapped = Aes256Gcm.Seal(wrapping, key, parameters.Context()) }).ToBytes();
    }

    /// <inheritdoc/>
    public Outcome<SecretBytes> Key(ReadOnlySpan<byte> parameters)
    {
        if (!TeeParameters.Read(parameters).Is(out var read, out var refusal))
            return refusal;
        if (read.IsEphemeral != isEphemeral)
            return read.IsEphemeral ? Ended() : Lost("the store is sealed to a processor: leave out --tee-ephemeral, or");
        if (!isEphemeral && !PublicBytes.Equal(read.Measurement.Span, self.Measurement.Span))
            return Lost(
                $"the store is sealed to the measurement {Hex.Encode(read.Measurement.Span)}, not {Hex.Encode(self.Measurement.Span)}: "
                    + "start what was there before, or"
            );
        if (SevGuest.Exceeds(read.Tcb, HighestTcb))
            return Lost($"the store is sealed under newer firmware than this machine's ({self.Firmware}): install it again, or");

        using var wrapping = WrappingKey(read.Tcb);
        if (Aes256Gcm.Open(wrapping, read.Wrapped.Span, read.Context()).Is(out var key, out _))
        {
            SealedTcb = HasLevels ? read.Tcb : null;
            return key;
        }

        return isEphemeral
            ? Ended()
            : Lost(
                $"the processor no longer gives the key that sealed the store: its firmware was updated (now {self.Firmware}), or it is "
                    + "another processor, or the guest was launched with other settings. Undo that, or"
            );
    }

    /// <inheritdoc/>
    public void Dispose() => _ephemeral?.Dispose();

    /// <summary>Always the same text.</summary>
    public override string ToString() => "TeeSecret(redacted)";

    private static Refusal Ended() => Lost("the store's key ended with the process that made it (--tee-ephemeral), so");

    private static Refusal Lost(string why) =>
        new(
            RefusalCode.StoreSealed,
            $"{why} replace the node: start it on an empty store, have the administrators name its new device key, and peers or a backup "
                + "supply its keys. This store was not changed"
        );

    private SecretBytes WrappingKey(ulong tcb)
    {
        using var root = _ephemeral?.Clone()
            ?? device.RootKey(tcb)
            ?? throw new AdapterException(
                "this TEE has no key to seal a store with: give --tee-ephemeral for a store that ends with the process, or use "
                    + "--adapter tpm with --tpm-evidence tsm"
            );

        // Firmware has been seen to answer a request that it doesn't like with zeros.
        if (CryptographicOperations.FixedTimeEquals(root.Span, new byte[root.Length]))
            throw new AdapterException("the processor's key is all zeros");
        return HkdfSha256.Derive(root, [], "VaultGrid/v1/tee-wrap\0"u8, Aes256Gcm.KeyLength);
    }
}
