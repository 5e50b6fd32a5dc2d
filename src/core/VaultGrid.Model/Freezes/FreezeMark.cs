using System.Globalization;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>Which of a key's freezes is meant. A lift ends the freezes of its subject up to the round that it names.</summary>
/// <param name="Client">The name of the client whose permits are frozen; null for the whole key.</param>
/// <param name="Round">Higher for each later freeze of that subject: usually its time in Unix seconds.</param>
public readonly record struct FreezeMark(string? Client, ulong Round)
{
    private const int MaxNameBytes = 256;

    /// <summary>What is frozen, in words.</summary>
    public string Subject => Client is null ? "the key" : $"client '{Client}'";

    /// <summary>True where this is of the other's subject, and no lift ends it that leaves the other.</summary>
    public bool Covers(FreezeMark other) => Client == other.Client && Round >= other.Round;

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
