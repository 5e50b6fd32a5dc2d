using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using VaultGrid.Chain;

namespace VaultGrid.Platform;

/// <summary>The file <c>platform.json</c>.</summary>
public sealed record PlatformSettings
{
    /// <summary>The greatest price, and the most credit.</summary>
    internal const decimal MostMoney = 1_000_000_000;

    private static readonly JsonSerializerOptions Json = new()
    {
        WriteIndented = true,
        PropertyNameCaseInsensitive = true,
        AllowTrailingCommas = true,
        RespectNullableAnnotations = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        PreferredObjectCreationHandling = JsonObjectCreationHandling.Populate,
        Converters = { new JsonStringEnumConverter() },
    };

    public required string Name { get; init; }

    /// <summary>Where devices and nodes reach it: <c>host:port</c>.</summary>
    public required string Address { get; init; }

    /// <summary>The IP address and port that it listens on.</summary>
    public required string Listen { get; init; }

    public string Currency { get; init; } = "USD";

    public PriceList Prices { get; init; } = new();

    /// <summary>For each user without a limit of their own.</summary>
    public long RequestsPerDay { get; init; } = 100_000;

    /// <summary>How many requests one user may have under way at one node.</summary>
    public int RequestsAtOnce { get; init; } = 64;

    public int Connections { get; init; } = 1024;

    /// <summary>The chains on which it records, by any name.</summary>
    public Dictionary<string, ChainSettings> Chains { get; init; } = [];

    internal static Outcome<PlatformSettings> Load(string path)
    {
        using var file = File.OpenRead(path);
        if (!SettingsText.Load(file, path).Is(out var utf8, out var refusal))
            return refusal;
        try
        {
            return (JsonSerializer.Deserialize<PlatformSettings>(SavedText.Read(utf8), Json) ?? throw new JsonException()).Checked();
        }
        catch (JsonException fault)
        {
            // The serializer's own words name .NET types. A name in brackets is an odd one, and may be a URL with a key.
            var what = fault.Path?.Split("['")[0] is ['$', '.', .. var setting]
                ? $"'{setting}' is no setting, or what follows it is wrong"
                : "expected a JSON object with Name, Address and Listen";
            return new Refusal(RefusalCode.InputMalformed, $"{path}, line {(fault.LineNumber ?? 0) + 1}: {what}");
        }
    }

    internal string ToJson() => JsonSerializer.Serialize(this, Json) + "\n";

    internal Outcome<PlatformSettings> Checked()
    {
        var fault = Wired.CheckName(Name).Refusal?.Detail
            ?? PlatformCard.CheckAddress(Address).Refusal?.Detail
            ?? (
                !IPEndPoint.TryParse(Listen, out _) ? "Listen is an IP address with a port, such as 0.0.0.0:7450"
                : Currency.Length is < 3 or > 8 || !Currency.All(char.IsAsciiLetterUpper) ? "Currency has 3 to 8 capital letters"
                : !Prices.All.All(price => price is >= 0 and <= MostMoney) ? $"a price is between 0 and {MostMoney}"
                : RequestsPerDay < 0 || RequestsAtOnce < 1 || Connections < 1
                    ? "RequestsPerDay is at least 0, RequestsAtOnce and Connections at least 1"
                : Chains
                    .Select(chain => (chain.Value ?? new()).Fault() is { } wrong ? $"Chains:{chain.Key}: {wrong.Detail}" : null)
                    .FirstOrDefault(wrong => wrong is not null)
            );
        return fault is null ? this : new Refusal(RefusalCode.InputMalformed, fault);
    }
}
