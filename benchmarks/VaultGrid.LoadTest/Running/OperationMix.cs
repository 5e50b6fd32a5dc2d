using System.Globalization;

namespace VaultGrid.LoadTest;

/// <summary>A kind of call.</summary>
internal enum Operation
{
    /// <summary>A signature, by an own call or with fresh approvals.</summary>
    Sign,

    /// <summary>An audit signature. Enclaves give few of them a second; more are refused with <c>audit.rate</c>.</summary>
    Audit,

    /// <summary>The grid's status.</summary>
    Status,

    /// <summary>A payment by an own call: ordered, compared, signed and handed back.</summary>
    Pay,

    /// <summary>A customer's whole way through the sample exchange: address, deposit, credit, withdrawal.</summary>
    Exchange,
}

/// <summary>Shares of the kinds of calls.</summary>
internal sealed class OperationMix(SortedDictionary<Operation, int> shares)
{
    private readonly Operation[] _places = [.. shares.SelectMany(share => Enumerable.Repeat(share.Key, share.Value))];

    /// <summary>Reads <c>sign=90,audit=1,status=9</c>; what is left out has no share.</summary>
    /// <exception cref="UsageException">It is something else.</exception>
    public static OperationMix Parse(string text)
    {
        var shares = new SortedDictionary<Operation, int>();
        foreach (var part in text.Split(','))
        {
            if (
                part.Split('=') is not [var name, var share]
                || !Enum.TryParse<Operation>(name, ignoreCase: true, out var operation)
                || operation is not (Operation.Pay or Operation.Sign or Operation.Audit or Operation.Status)
                || !int.TryParse(share, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || number > 1000
                || !shares.TryAdd(operation, number)
            )
                throw new UsageException($"'{text}' is no mix: expected shares such as pay=1, or sign=90,audit=1,status=9");
        }

        return shares.Values.Sum() > 0 ? new(shares) : throw new UsageException("a mix has at least one share above 0");
    }

    public bool Has(Operation operation) => shares.GetValueOrDefault(operation) > 0;

    /// <summary>The kind of the call with a number. Steps of the golden ratio give every stretch of calls about the same mix.</summary>
    public Operation At(long call) => _places[(int)(call * 0.618033988749895 % 1 * _places.Length)];

    public override string ToString() =>
        string.Join(',', shares.Select(share => $"{share.Key.ToString().ToLowerInvariant()}={share.Value}"));
}
