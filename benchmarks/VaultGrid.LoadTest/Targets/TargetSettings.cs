using System.CommandLine;

namespace VaultGrid.LoadTest;

/// <summary>How a grid is reached, and what is used in it. A client's setting that is null comes from its ordinary variable.</summary>
internal sealed record TargetSettings
{
    public string? Address { get; init; }

    public bool OverGrains { get; init; }

    public string? GrainClientConnection { get; init; }

    public bool MayBeRemote { get; init; }

    public string? CertificateFile { get; init; }

    public string? KeyFile { get; init; }

    public string? PassphraseFile { get; init; }

    public string? AuthoritiesFile { get; init; }

    public string? RootFile { get; init; }

    public string? PinsFile { get; init; }

    /// <summary>Who approves what is signed; none for own calls.</summary>
    public required IReadOnlyList<(string Certificate, string Key)> Admins { get; init; }

    public required ClusterId Cluster { get; init; }

    public required KeyId Key { get; init; }

    public string? Account { get; init; }

    public string? Payee { get; init; }

    public required string Amount { get; init; }

    public string? Asset { get; init; }

    public int? MostPayments { get; init; }

    public bool MayBeRealMoney { get; init; }

    public Uri? ChainNode { get; init; }

    public TimeSpan? Settle { get; init; }

    public static TargetSettings Of(ParseResult parsed)
    {
        var mayBeRemote = parsed.GetValue(LoadOptions.AllowRemote);
        if (!KeyId.TryParse(parsed.GetValue(LoadOptions.Key), out var key))
            throw new UsageException($"'{parsed.GetValue(LoadOptions.Key)}' is not the name of a key");
        if (parsed.GetValue(LoadOptions.Grains) && parsed.GetValue(LoadOptions.Grid) is not null)
            throw new UsageException("give --grid or --grains, not both");
        return new()
        {
            Address = parsed.GetValue(LoadOptions.Grid),
            OverGrains = parsed.GetValue(LoadOptions.Grains),
            MayBeRemote = mayBeRemote,
            CertificateFile = parsed.GetValue(LoadOptions.ClientCertificate),
            KeyFile = parsed.GetValue(LoadOptions.ClientKey),
            PassphraseFile = parsed.GetValue(LoadOptions.PassphraseFile),
            AuthoritiesFile = parsed.GetValue(LoadOptions.Authorities),
            RootFile = parsed.GetValue(LoadOptions.Root),
            Admins = [.. (parsed.GetValue(LoadOptions.Admin) ?? []).Select(FilesOf)],
            Cluster = new ClusterId(
                (uint)LoadOptions.InRange(LoadOptions.Cluster, (int)parsed.GetValue(LoadOptions.Cluster), int.MaxValue)
            ),
            Key = key,
            Account = parsed.GetValue(LoadOptions.From),
            Payee = parsed.GetValue(LoadOptions.To),
            Amount =
                parsed.GetValue(LoadOptions.Amount) is { } amount && amount.All(sign => char.IsAsciiDigit(sign) || sign == '.')
                    ? amount
                    : throw new UsageException("--amount is a number, such as 0.001"),
            Asset = parsed.GetValue(LoadOptions.Asset),
            MostPayments = parsed.GetValue(LoadOptions.MaxPayments) is { } most
                ? LoadOptions.InRange(LoadOptions.MaxPayments, most, 1_000_000)
                : null,
            MayBeRealMoney = parsed.GetValue(LoadOptions.RealMoney),
            ChainNode = parsed.GetValue(LoadOptions.ChainNode) is { } node ? LoadGuards.Address(node, mayBeRemote) : null,
            Settle = parsed.GetValue(LoadOptions.Settle) is { } seconds
                ? TimeSpan.FromSeconds(LoadOptions.InRange(LoadOptions.Settle, seconds, 86_400))
                : null,
        };
    }

    private static (string, string) FilesOf(string admin) =>
        admin.Split(',') is [var certificate, var key] ? (certificate, key) : throw new UsageException("--admin is CERTIFICATE,KEY");
}
