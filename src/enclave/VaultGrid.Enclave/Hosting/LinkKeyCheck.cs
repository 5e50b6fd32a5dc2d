using System.Security.Cryptography;

namespace VaultGrid.Enclave;

/// <summary>The link key goes to the silo, and is made just like the sealing key, which must not.</summary>
internal static class LinkKeyCheck
{
    /// <summary>Loads a link key, unless it is the sealing key. The caller disposes of it.</summary>
    public static Outcome<LinkKey> Load(string file, string? sealingKeyFile)
    {
        if (!LinkKey.Load(file).Is(out var link, out var refusal))
            return refusal;
        if (!IsSealingKey(link, sealingKeyFile))
            return link;
        link.Dispose();
        return new Refusal(RefusalCode.InputMalformed, $"the link key {file} is the sealing key, which no silo may have: make another");
    }

    /// <summary>Why a link key can't be used; null if it can.</summary>
    public static Refusal? Fault(string file, string? sealingKeyFile)
    {
        if (Load(file, sealingKeyFile).Is(out var link, out var refusal))
            link.Dispose();
        return refusal;
    }

    // What is wrong with the sealing key is the adapter's to say.
    private static bool IsSealingKey(LinkKey link, string? file)
    {
        if (file is null || !PrivateFile.Read(file, "it", LinkKey.Length).Is(out var sealing, out _))
            return false;
        using (sealing)
            return CryptographicOperations.FixedTimeEquals(link.Secret.Span, sealing.Span);
    }
}
