using System.Globalization;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>Which of a key's freezes is meant. Two freezes with one mark are the same freeze, whoever signed them.</summary>
/// <param name="Client">The name of the client whose permits are frozen; null for the whole key.</param>
/// <param name="Round">How many freezes of that client, or of the whole key, were lifted before.</param>
public readonly record struct FreezeMark(string? Client, ulong Round)
{
    private const int MaxNameBytes = 256;

    /// <summary>What is frozen, in words.</summary>
    public string Subject => Client is null ? "the key" : $"client '{Client}'";

    /// <summary>As a policy lists it: the round, and then the client if there is one.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Round} {Client}").TrimEnd();

    internal static bool TryParse(string text, out FreezeMark mark)
    {
        var words = text.Split(' ', 2);
        var isNumber = Decimals.TryParse(words[0], out var round);
        mark = new FreezeMark(words.ElementAtOrDefault(1), round);
        return isNumber && IsClient(mark.Client);
    }

    internal static bool IsClient(string? name) => name is null || CertificateIdentity.Client(name).Refusal is null;

    internal static void Write(WireWriter writer, FreezeMark mark) => writer.Text(mark.Client ?? "").U64(mark.Round);

    internal static FreezeMark Read(ref WireReader reader)
    {
        var name = reader.Text(MaxNameBytes);
        return new FreezeMark(name.Length == 0 ? null : name, reader.U64());
    }
}
