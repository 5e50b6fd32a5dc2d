namespace VaultGrid.Crypto.Ethereum;

/// <summary>
/// A file by which a contract's owner says what its functions and messages are called (ERC-7730, version 2). It gives names and hides
/// nothing; whether it tells the truth only people can know, who approve it by its hash. A file that includes another is merged with it
/// before.
/// </summary>
public sealed class ContractDescriptor
{
    /// <summary>The longest file that is read, in bytes.</summary>
    public const int MaxLength = 256 * 1024;

    private readonly Dictionary<uint, DescribedFormat> _functions = [];
    private readonly Dictionary<string, DescribedFormat> _messages = new(StringComparer.Ordinal);

    private ContractDescriptor(DescriptorFile file)
    {
        (Owner, Deployments, DomainName, DomainVersion) = (file.Owner, file.Deployments, file.DomainName, file.DomainVersion);
        foreach (var (type, format) in file.Formats)
        {
            if (format.Function is { } function)
                _functions[function.Selector] = format;
            else
                _messages[type] = format;
        }
    }

    /// <summary>Whose contract it is, as the file says.</summary>
    public string Owner { get; }

    /// <summary>Where the contract is: chain ids and addresses.</summary>
    public IReadOnlyList<(ulong Chain, EthereumAddress Address)> Deployments { get; }

    /// <summary>The name that the domain of a message must have; null for any.</summary>
    public string? DomainName { get; }

    /// <summary>The version that the domain of a message must have; null for any.</summary>
    public string? DomainVersion { get; }

    /// <summary>Reads a file.</summary>
    /// <param name="utf8">The JSON text.</param>
    /// <returns>
    /// The descriptor, or <see cref="RefusalCode.InputMalformed"/> with the member that is wrong, or
    /// <see cref="RefusalCode.InputTooLarge"/>.
    /// </returns>
    public static Outcome<ContractDescriptor> Parse(ReadOnlyMemory<byte> utf8) =>
        WalletJson.Read<ContractDescriptor>(
            utf8,
            MaxLength,
            "a descriptor",
            RefusalCode.InputMalformed,
            root => new ContractDescriptor(new DescriptorFile(root)),
            mayRepeat: false
        );

    /// <summary>The file that a descriptor's <c>includes</c> names, as it is written there; empty where it includes none.</summary>
    /// <returns>The name, or <see cref="RefusalCode.InputMalformed"/>, <see cref="RefusalCode.InputTooLarge"/>.</returns>
    public static Outcome<string> IncludedBy(ReadOnlyMemory<byte> utf8) =>
        WalletJson.Read<string>(
            utf8,
            MaxLength,
            "a descriptor",
            RefusalCode.InputMalformed,
            root => LibraryJson.Find(root, "includes") is { } included ? WalletJson.Text(included, "includes") : "",
            mayRepeat: false
        );

    /// <summary>Puts a file and the one that its <c>includes</c> names together.</summary>
    /// <returns>The merged file, or <see cref="RefusalCode.InputMalformed"/>, <see cref="RefusalCode.InputTooLarge"/>.</returns>
    public static Outcome<byte[]> Merge(ReadOnlySpan<byte> file, ReadOnlySpan<byte> included) =>
        Math.Max(file.Length, included.Length) > MaxLength
            ? new Refusal(RefusalCode.InputTooLarge, $"a descriptor has at most {MaxLength} bytes")
            : DescriptorMerge.Merge(file, included);

    /// <summary>What is said of the function that a call names; null where nothing is.</summary>
    public DescribedFormat? Find(uint selector) => _functions.GetValueOrDefault(selector);

    /// <summary>What is said of a message of typed data; null where nothing is, or its domain is another.</summary>
    public DescribedFormat? Find(TypedData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        var isFor =
            (DomainName is null || DomainName == data.Domain.Name) && (DomainVersion is null || DomainVersion == data.Domain.Version);
        return isFor ? _messages.GetValueOrDefault(data.TypeText) : null;
    }
}
