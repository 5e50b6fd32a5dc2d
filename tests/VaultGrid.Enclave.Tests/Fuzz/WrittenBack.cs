using System.Collections.Concurrent;
using System.Reflection;
using VaultGrid.Enclave.Contracts.Framing;
using VaultGrid.Testing.Fuzz;

namespace VaultGrid.Enclave.Tests.Fuzz;

/// <summary>
/// One value has one encoding: what a parser takes is written again and compared. A value finds its writer by its shape:
/// <c>Write(WireWriter, T)</c> or <c>Write(WireWriter)</c> beside a <c>Read</c>, <c>ToBytes()</c> or <c>ToUtf8()</c> beside a <c>Parse</c>,
/// <c>ToString()</c> for text. Of one that is named by the very bytes that it was read from, those that it keeps are compared.
/// </summary>
internal static class WrittenBack
{
    /// <summary>Parsers that take more than one form on purpose, or whose value is written by somebody else, and why.</summary>
    private static readonly Dictionary<string, string> Exceptions = new(StringComparer.Ordinal)
    {
        ["AuthorityBundle.ParsePem"] = "text may stand between the blocks",
        ["RoleCertificate.ParsePem"] = "likewise",
        ["TrustedAuthorities.Restore"] = "a set may be stored in any order",
        ["CertificateSerial.Parse"] = "people copy serial numbers from OpenSSL, which prints upper case",
        ["AuditMark.Parse"] = "a subject that can't be shown is marked, by the tables of the runtime of the day",
        ["AbiFunction.Parse"] = "people write it, with any names and spaces",
        ["Pkcs11Uri.Parse"] = "people write it, in any order and with any characters encoded",
        ["HostAndPort.Parse"] = "people write it, in any case and with any spelling of an IP address",
        ["ContractDescriptor.Parse"] = "JSON that others write",
        ["TransactionJson.Parse"] = "likewise",
        ["TypedData.Parse"] = "likewise",
        ["WrittenTypedData.Read"] = "likewise",
        ["TeeCollateral.Parse"] = "PEM, DER and JSON that others write",
        ["Bech32.Decode"] = "BIP-173 has an upper and a lower case",
        ["SolanaAddress.Read"] = "people paste it",
        ["TronAddress.Read"] = "likewise, also in hex",
        ["SolanaTransaction.Parse"] = "a message may come alone or in its transaction, and is signed as it came",
        ["TronTransaction.Parse"] = "tronweb writes it back, in ChainJudgeTests",
        ["ApprovedRequest.Parse"] = "it chooses among parsers that are compared themselves",
        ["SessionWish.Parse"] = "likewise",
        ["RefusalCodec.Read"] = "a code of a later version is taken for a known one",
        ["StoredSecrets.Read"] = "secrets may be stored in any order, and are written from a state",
    };

    private delegate ReadOnlySpan<byte> Spanned();

    private static readonly ConcurrentDictionary<(Type, string), Func<object, byte[]?>?> Writers = new();

    /// <summary>The bytes of a value that a parser of this name gave; null where nothing writes it.</summary>
    public static byte[]? Of(object value, string target) =>
        Writers.GetOrAdd((value.GetType(), MethodOf(target)), key => Find(key.Item1, key.Item2))?.Invoke(value);

    /// <summary>Compares them with what was read.</summary>
    /// <returns>False where nothing writes the value and no reason is given.</returns>
    /// <exception cref="DefectException">They differ.</exception>
    public static bool Check(object value, string target, ReadOnlySpan<byte> read)
    {
        if (Exceptions.ContainsKey(string.Join('.', target.Split('.').Take(2))))
            return true;
        if (Of(value, target) is not { } written)
            return false;
        if (value is FrameHeader ? read.StartsWith(written) : read.SequenceEqual(written))
            return true;
        throw new DefectException($"it took one encoding and writes another: {Convert.ToHexString(written)}");
    }

    /// <summary>The same of text; where a type says nothing of itself there is nothing to compare.</summary>
    public static bool CheckText(object value, string target, string read)
    {
        if (Exceptions.ContainsKey(target))
            return true;
        var type = value.GetType();
        var written = type.GetMethod("ToText", []) is { } own ? (string)own.Invoke(value, null)! : value.ToString()!;
        var isDescription =
            written == type.ToString()
            || written.StartsWith($"{type.Name} {{", StringComparison.Ordinal)
            || written.Contains("redacted", StringComparison.Ordinal);
        if (written != read && !isDescription)
            throw new DefectException($"it took one text and writes another: {written}");
        return written == read;
    }

    private static string MethodOf(string target) => target.Split('.')[1];

    private static Func<object, byte[]?>? Find(Type type, string parser)
    {
        const BindingFlags Any = BindingFlags.Static | BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
        if (type == typeof(RequestDocument))
            return value => RequestDocument.Of(((RequestDocument)value).Request).Utf8.ToArray();
        if (type == typeof(ReadOnlyMemory<byte>[]))
            return value => AdministratorList.Write((ReadOnlyMemory<byte>[])value);
        if (type == typeof(FrameHeader))
            return value => Written((FrameHeader)value);
        if (parser == "Read")
        {
            for (var owner = type; owner is not null && owner != typeof(object); owner = owner.BaseType)
            {
                if (owner.GetMethod("Write", Any, [typeof(WireWriter), owner]) is { IsStatic: true } beside)
                    return value => Wire(writer => beside.Invoke(null, [writer, value]));
                if (owner.GetMethod("Write", Any, [typeof(WireWriter)]) is { IsStatic: false } own)
                    return value => Wire(writer => own.Invoke(value, [writer]));
            }
        }

        foreach (var name in (string[])["ToBytes", "ToUtf8", "Encode"])
        {
            if (type.GetMethod(name, Any, []) is { IsStatic: false } own && own.ReturnType == typeof(byte[]))
                return value => (byte[])own.Invoke(value, null)!;
        }

        foreach (var kept in ((string[])["Compressed", "Bytes", "Der", "Spki"]).Select(name => type.GetProperty(name)))
        {
            if (kept?.PropertyType == typeof(ReadOnlyMemory<byte>))
                return value => ((ReadOnlyMemory<byte>)kept.GetValue(value)!).ToArray();
            if (kept?.PropertyType == typeof(ReadOnlySpan<byte>))
                return value => kept.GetMethod!.CreateDelegate<Spanned>(value)().ToArray();
        }

        return null;
    }

    private static byte[] Written(FrameHeader header)
    {
        var bytes = new byte[FrameHeader.Size];
        header.Write(bytes);
        return bytes;
    }

    private static byte[] Wire(Action<WireWriter> write)
    {
        var writer = new WireWriter();
        write(writer);
        return writer.ToArray();
    }
}
