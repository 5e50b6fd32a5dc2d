namespace VaultGrid.Enclave;

/// <summary>
/// A TPM 2.0 that this process talks to. A TPM does one thing at a time and often takes one caller only: so everybody in a process shares
/// one connection, and a lock. The commands are those of <see cref="TpmContext"/>.
/// </summary>
internal sealed class Tpm : IDisposable
{
    private static readonly Lock Registry = new();
    private static readonly Dictionary<string, Tpm> Connected = [];

    private readonly Lock _gate = new();
    private readonly TpmContext _context;
    private int _users = 1;

    private Tpm(string name) => (Name, _context) = (name, new TpmContext(name));

    /// <summary>Where it is: a TCTI name.</summary>
    public string Name { get; }

    /// <summary>Connects, or shares the connection; <c>store.sealed</c> with what to do where that fails.</summary>
    public static Outcome<Tpm> Open(string name)
    {
        lock (Registry)
        {
            if (Connected.TryGetValue(name, out var tpm))
            {
                tpm._users++;
                return tpm;
            }

            try
            {
                return Connected[name] = new Tpm(name);
            }
            catch (IOException failed)
            {
                return new Refusal(RefusalCode.StoreSealed, $"the TPM at {name} can't be used: {failed.Message}");
            }
            catch (DllNotFoundException missing)
            {
                return new Refusal(
                    RefusalCode.StoreSealed,
                    $"the TPM software stack is missing (packages libtss2-esys-3.0.2-0, libtss2-tctildr0 and libtss2-tcti-device0): {missing.Message.Split('\n')[0]}"
                );
            }
        }
    }

    /// <summary>Seals a secret so that it opens only while the PCRs have the values they have now.</summary>
    public TpmBlob Seal(SecretBytes secret, TpmPcrs pcrs)
    {
        lock (_gate)
            return Tss.Patiently(() => _context.Seal(secret, pcrs));
    }

    /// <summary>Opens what <see cref="Seal"/> sealed.</summary>
    /// <exception cref="TssException">The PCRs have other values, or another TPM made it.</exception>
    public SecretBytes Unseal(TpmBlob blob, TpmPcrs pcrs)
    {
        lock (_gate)
            return Tss.Patiently(() => _context.Unseal(blob, pcrs));
    }

    /// <summary>Makes a signing key.</summary>
    public TpmBlob CreateKey(bool rsa)
    {
        lock (_gate)
            return Tss.Patiently(() => _context.Create(TpmTemplates.DeviceKey(rsa), null));
    }

    /// <summary>Loads a key once, to see that this TPM made it.</summary>
    public void Check(TpmBlob key)
    {
        lock (_gate)
            _ = Tss.Patiently(() => _context.Loaded(key));
    }

    /// <summary>Signs a hash: TPMT_SIGNATURE in wire form.</summary>
    public byte[] Sign(TpmBlob key, byte[] hash)
    {
        lock (_gate)
            return Tss.Patiently(() => _context.Sign(key, hash));
    }

    /// <summary>Quotes PCRs over data of the caller's choice (TPM2_Quote).</summary>
    public TpmQuote Quote(Hash256 data, TpmPcrs pcrs)
    {
        lock (_gate)
            return Tss.Patiently(() => _context.Quote(data, pcrs));
    }

    /// <summary>Bytes of the TPM's generator (TPM2_GetRandom), which gives a digest's length at a time.</summary>
    public SecretBytes Random(int length)
    {
        using var drawn = new SecretBuffer(length);
        while (drawn.Length < length)
        {
            using var piece = RandomPiece(Math.Min(length - drawn.Length, Hash256.Length));
            drawn.Write(piece.Length > 0 ? piece : throw new AdapterException("the TPM gives no random bytes"));
        }

        return drawn.ToSecret();
    }

    /// <summary>Does something with the TPM's NV memory, alone.</summary>
    public T WithNv<T>(Func<EsysHandle, T> work)
    {
        lock (_gate)
            return work(_context.Handle);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        lock (Registry)
        {
            if (--_users > 0)
                return;
            Connected.Remove(Name);
        }

        lock (_gate)
            _context.Dispose();
    }

    /// <summary>The name only.</summary>
    public override string ToString() => $"Tpm({Name})";

    private SecretBytes RandomPiece(int most)
    {
        lock (_gate)
            return _context.Random(most);
    }
}
