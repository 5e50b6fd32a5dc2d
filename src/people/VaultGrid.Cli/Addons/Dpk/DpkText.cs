using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Dpk;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Dpk;

/// <summary>Entries and keys as the commands and the module's API give them.</summary>
internal static class DpkText
{
    public static JsonObject Json(RegistryEntry entry) =>
        new()
        {
            ["identity"] = entry.Id.ToString(),
            ["state"] = entry.Standing.ToString().ToLowerInvariant(),
            ["wallet"] = entry.Wallet.ToString(),
            ["version"] = entry.Version,
            ["keyHash"] = entry.Key?.Hash.ToString(),
            ["agreementKey"] = entry.Key is null ? null : Hex.Encode(entry.Key.Agreement.Bytes),
            ["signingKey"] = entry.Key is null ? null : Hex.Encode(entry.Key.Signing.Bytes),
            ["certifiedKeyHash"] = entry.Key?.Certified?.ToString(),
            ["gatewayHash"] = entry.Gateway?.ToString(),
        };

    public static JsonObject Json(DeviceModule device) =>
        new()
        {
            ["identity"] = device.Id.ToString(),
            ["wallet"] = device.Wallet.ToString(),
            ["keyHash"] = device.PublicKey.Hash.ToString(),
        };

    /// <summary>What a lookup answers: an entry that doesn't stand is a refusal.</summary>
    public static Outcome<JsonObject> Found(RegistryEntry entry) =>
        entry.Standing != Standing.Delegated && entry.ListedKey().Refusal is { } refusal ? refusal : Json(entry);

    /// <summary>Writes a key out for another program, and wipes it.</summary>
    public static JsonObject HandOut(PreSharedKey key, Ticket? ticket = null)
    {
        using var wiped = key;
        var json = new JsonObject
        {
            ["peer"] = key.Peer.ToString(),
            ["pskIdentity"] = key.Identity,
            ["psk"] = HandOut(key.Key.Clone(), Convert.ToHexStringLower),
            ["srtpSend"] = HandOut(key.SrtpMaster(sending: true), Convert.ToBase64String),
            ["srtpReceive"] = HandOut(key.SrtpMaster(sending: false), Convert.ToBase64String),
            ["expires"] = UtcTime.Format(DateTimeOffset.FromUnixTimeSeconds(key.Expires.ToUnixTimeSeconds())),
        };
        if (ticket is not null)
            json["ticket"] = ticket.ToString();
        return json;
    }

    /// <summary>The one place where a key becomes a string: OpenSSL and its like take it as text.</summary>
    public static string HandOut(SecretBytes secret, Func<byte[], string> encode)
    {
        var bytes = GC.AllocateArray<byte>(secret.Length, pinned: true);
        using (secret)
            secret.CopyTo(bytes);
        var text = encode(bytes);
        CryptographicOperations.ZeroMemory(bytes);
        return text;
    }

    /// <summary>Each member that has a value as a field, its name in words.</summary>
    public static Report Fields(JsonObject json) =>
        json.Where(member => member.Value is not null)
            .Aggregate(new Report(json), (report, member) =>
                report.Field(
                    string.Concat(member.Key.Select(letter => char.IsUpper(letter) ? $" {char.ToLowerInvariant(letter)}" : $"{letter}")),
                    member.Value
                )
            );
}
