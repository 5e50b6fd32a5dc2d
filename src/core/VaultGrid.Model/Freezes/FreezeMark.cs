using System.Globalization;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>Which of a key's freezes is meant. A lift ends the freezes of its subject up to the round that it names.</summary>
/// <param name="Client">The name of the client whose permits are frozen; null for the whole key.</param>
/// <param name="Round">Higher for each later freeze of that subject: usually its time in Unix seconds.</param>
public readonly record struct FreezeMark(string? Client, ulong Round)
{
    private const int MaxNameBytes = 512;
    private const string PayeePrefix = "payee ";

    /// <summary>
    /// In the mark of a removal (<see cref="PayeeRemoval"/>): the address that is no longer paid. The round is then a policy's number.
    /// </summary>
    public string? Payee { get; init; }

    /// <summary>What is frozen, in words.</summary>
    public string Subject =>
        Payee is not null ? $"the payee {Payee}"
        : Client is null ? "the key"
        : $"client '{Client}'";

    private string Name => Payee is null ? Client ?? "" : PayeePrefix + Payee;

    /// <summary>True where both are of the whole key, of one client or of one payee.</summary>
    public bool HasSubjectOf(FreezeMark other) => Client == other.Client && Payee == other.Payee;

    /// <summary>True where a policy ends it: by a lift, or by no longer listing its payee.</summary>
    public bool IsEndedBy(KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return Payee is null ? policy.Lifts.Contains(this) : !policy.HasPayee(Payee);
    }

    /// <summary>True where this is of the other's subject, and no lift ends it that leaves the other.</summary>
    public bool Covers(FreezeMark other) => HasSubjectOf(other) && Round >= other.Round;

    /// <summary>As a policy lists it: the round, and then the client if there is one.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Round} {Name}").TrimEnd();

    internal static bool TryParse(string text, out FreezeMark mark)
    {
        var words = text.Split(' ', 2);
        var isNumber = Decimals.TryParse(words[0], out var round);
        mark = new FreezeMark(words.ElementAtOrDefault(1), round);
        return isNumber && IsClient(mark.Client);
    }

    internal static bool TryParseRemoval(string text, out FreezeMark mark)
    {
        var words = text.Split(' ', 2);
        var isNumber = Decimals.TryParse(words[0], out var round);
        mark = Of(words.ElementAtOrDefault(1) ?? "", round);
        return isNumber && IsPayee(mark.Payee);
    }

    internal static bool IsPayee(string? address) =>
        NamedAddress.TryParse($"{ListedPayee.Book} {address}", out var named) && named.Address == address;

    internal static bool IsClient(string? name) => name is null || CertificateIdentity.Client(name).Refusal is null;

    internal static void Write(WireWriter writer, FreezeMark mark) => writer.Text(mark.Name).U64(mark.Round);

    internal static FreezeMark Read(ref WireReader reader) => Of(reader.Text(MaxNameBytes), reader.U64());

    private static FreezeMark Of(string name, ulong round) =>
        name.StartsWith(PayeePrefix, StringComparison.Ordinal)
            ? new FreezeMark(null, round) { Payee = name[PayeePrefix.Length..] }
            : new FreezeMark(name.Length == 0 ? null : name, round);
}
