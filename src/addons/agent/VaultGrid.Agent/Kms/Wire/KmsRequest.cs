using System.Buffers;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;

namespace VaultGrid.Agent.Kms;

/// <summary>
/// The members of a request, of whichever operation, within the limits of AWS's service model. Unknown members are ignored, as AWS does.
/// </summary>
internal sealed class KmsRequest : IDisposable
{
    /// <summary>The longest message or plaintext, and the longest blob or signature, in bytes.</summary>
    public const int PlaintextLimit = 4096,
        CiphertextLimit = 6144;

    private const int TextLimit = 2048;

    private KmsRequest() { }

    public string? KeyId { get; private set; }

    public byte[]? Message { get; private set; }

    public string? MessageType { get; private set; }

    public string? SigningAlgorithm { get; private set; }

    public byte[]? Signature { get; private set; }

    public SecretBytes? Plaintext { get; private set; }

    public byte[]? CiphertextBlob { get; private set; }

    public string? EncryptionAlgorithm { get; private set; }

    public Dictionary<string, string> EncryptionContext { get; } = [];

    public string? KeySpec { get; private set; }

    public int? NumberOfBytes { get; private set; }

    public int? Limit { get; private set; }

    public string? Marker { get; private set; }

    public bool DryRun { get; private set; }

    /// <summary>Reads a body. No error quotes a value: it may be a plaintext.</summary>
    public static KmsResult<KmsRequest> FromJson(ReadOnlySpan<byte> body)
    {
        var request = new KmsRequest();
        if (request.Fill(body.IsEmpty ? "{}"u8 : body) is not { } error)
            return request;
        request.Dispose();
        return error;
    }

    public void Dispose() => Plaintext?.Dispose();

    private KmsError? Fill(ReadOnlySpan<byte> body)
    {
        var reader = new Utf8JsonReader(body, new JsonReaderOptions { MaxDepth = 4 });
        try
        {
            if (!reader.Read() || reader.TokenType != JsonTokenType.StartObject)
                return KmsError.Serialization("the body must be a JSON object");
            while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
            {
                var name = reader.GetString()!;
                reader.Read();
                if (reader.TokenType != JsonTokenType.Null && Set(name, ref reader) is { } error)
                    return error;
            }

            // Throws if anything follows the object.
            reader.Read();
            return null;
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException or FormatException)
        {
            return KmsError.Serialization($"the body is not JSON of the operation's shape, at byte {reader.TokenStartIndex}");
        }
    }

    private KmsError? Set(string name, ref Utf8JsonReader reader)
    {
        switch (name)
        {
            case nameof(KeyId):
                return CheckRange(name, (KeyId = reader.GetString()!).Length, TextLimit, "characters");
            case nameof(Marker):
                return CheckRange(name, (Marker = reader.GetString()!).Length, TextLimit, "characters");
            case nameof(MessageType):
                MessageType = reader.GetString();
                return null;
            case nameof(SigningAlgorithm):
                SigningAlgorithm = reader.GetString();
                return null;
            case nameof(EncryptionAlgorithm):
                EncryptionAlgorithm = reader.GetString();
                return null;
            case nameof(KeySpec):
                KeySpec = reader.GetString();
                return null;
            case nameof(Message):
                return CheckRange(name, (Message = reader.GetBytesFromBase64()).Length, PlaintextLimit, "bytes");
            case nameof(Signature):
                return CheckRange(name, (Signature = reader.GetBytesFromBase64()).Length, CiphertextLimit, "bytes");
            case nameof(CiphertextBlob):
                return CheckRange(name, (CiphertextBlob = reader.GetBytesFromBase64()).Length, CiphertextLimit, "bytes");
            case nameof(NumberOfBytes):
                return CheckRange(name, (NumberOfBytes = reader.GetInt32()).Value, 1024, "bytes");
            case nameof(Limit):
                return CheckRange(name, (Limit = reader.GetInt32()).Value, 1000, "entries");
            case nameof(DryRun):
                DryRun = reader.GetBoolean();
                return null;
            case nameof(Plaintext):
                return SetPlaintext(ref reader);
            case nameof(EncryptionContext):
                return SetContext(ref reader);

            // Ignoring it would answer in the clear what the caller wants encrypted to a Nitro enclave.
            case "Recipient":
                return KmsError.Validation("Recipient is not supported: leave it out");
            default:
                reader.Skip();
                return null;
        }
    }

    private KmsError? SetPlaintext(ref Utf8JsonReader reader)
    {
        if (Plaintext is not null)
            return KmsError.Serialization("Plaintext is given twice");

        // On the stack, where the collector leaves no copies. An escaped character takes six bytes.
        if (reader.ValueSpan.Length > 6 * Base64.GetMaxEncodedToUtf8Length(PlaintextLimit))
            return KmsError.Validation($"Plaintext must be 1 to {PlaintextLimit} bytes");
        Span<byte> text = stackalloc byte[reader.ValueSpan.Length];
        try
        {
            if (Base64.DecodeFromUtf8InPlace(text[..reader.CopyString(text)], out var length) != OperationStatus.Done)
                return KmsError.Serialization("Plaintext must be base64");
            if (CheckRange(nameof(Plaintext), length, PlaintextLimit, "bytes") is { } error)
                return error;
            Plaintext = SecretBytes.Take(text[..length]);
            return null;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(text);
        }
    }

    private KmsError? SetContext(ref Utf8JsonReader reader)
    {
        if (reader.TokenType != JsonTokenType.StartObject)
            return KmsError.Serialization("EncryptionContext must be an object of strings");
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var name = reader.GetString()!;
            reader.Read();
            if (reader.GetString() is not { } value || !EncryptionContext.TryAdd(name, value))
                return KmsError.Serialization("EncryptionContext must have one string for each name");
        }

        return null;
    }

    private static KmsError? CheckRange(string name, int value, int limit, string unit) =>
        value >= 1 && value <= limit ? null : KmsError.Validation($"{name} must be 1 to {limit} {unit}, not {value}");
}
