using System.Security.Cryptography;

namespace VaultGrid.Enclave;

/// <summary>The link key goes to the silo, and is made just like the sealing key, which must not.</summary>
internal static class LinkKeyCheck
{
    /// <summary>Why the options' link key can't be used; null if it can, or if there is none.</summary>
    public static Refusal? Fault(EnclaveOptions options)
    {
        if (options.LinkKeyFile is not { } file)
            return null;
        if (!LinkKey.Load(file).Is(out var link, out var refusal))
            return refusal;
        using (link)
        {
            // What is wrong with the sealing key is the adapter's to say.
            if (options.SealingKeyFile is not { } other || !PrivateFile.Read(other, "it", LinkKey.Length).Is(out var sealing, out _))
                return null;
            using (sealing)
            {
                return CryptographicOperations.FixedTimeEquals(link.Secret.Span, sealing.Span)
                    ? new Refusal(
                        RefusalCode.InputMalformed,
                        $"the link key {file} is the sealing key, which no silo may have: make another"
                    )
                    : null;
            }
        }
    }
}
