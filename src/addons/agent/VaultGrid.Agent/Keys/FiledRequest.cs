using VaultGrid.Model.Wire;

namespace VaultGrid.Agent;

/// <summary>A request that the agent filed, as its state directory keeps it (docs/reference/formats.md, "Filed request").</summary>
/// <param name="Key">The key's <see cref="AgentKey.Id"/>.</param>
/// <param name="Policy">The number of the policy that the request names.</param>
/// <param name="Expires">When the request expires.</param>
/// <param name="Input">The data to sign, as it was frozen.</param>
/// <param name="Request">The request, for <see cref="IKey.ResumeAsync"/>.</param>
internal sealed record FiledRequest(Guid Key, ulong Policy, DateTimeOffset Expires, SignInput Input, ReadOnlyMemory<byte> Request)
{
    /// <summary>The longest input and the longest request, in bytes.</summary>
    public const int ByteLimit = 256 * 1024;

    private const byte Version = 1;
    private const int TextLimit = 256;

    /// <summary>The request; null if it was damaged on the disk.</summary>
    public SignRequest? Parsed => RequestIn(Request);

    public static SignRequest? RequestIn(ReadOnlyMemory<byte> bytes) =>
        RequestDocument.Parse(bytes.Span).Is(out var document, out _) ? document.Request as SignRequest : null;

    public static WireWriter Write(WireWriter writer, SignInput input) =>
        writer.Text(input.Algorithm.Name).Text(input.Path.ToString()).Text(input.Tweak?.ToString() ?? "").Bytes(input.Data.Span);

    /// <returns>Null for a damaged file, or one of a later version.</returns>
    public static FiledRequest? FromBytes(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var version = reader.U8();
        var key = reader.Fixed(16);
        var (policy, expires) = (reader.U64(), reader.Time());
        var (name, pathText, tweakText) = (reader.Text(TextLimit), reader.Text(TextLimit), reader.Text(TextLimit));
        var (data, request) = (reader.Bytes(ByteLimit).ToArray(), reader.Bytes(ByteLimit).ToArray());
        if (
            version != Version
            || !reader.AtEnd
            || !KeyAlgorithm.TryParse(name, out var algorithm)
            || !DerivationPath.Parse(pathText).Is(out var path, out _)
        )
            return null;
        var input = new SignInput(algorithm, data) { Path = path, Tweak = TaprootTweak.TryParse(tweakText, out var tweak) ? tweak : null };
        return new FiledRequest(new Guid(key, bigEndian: true), policy, expires, input, request);
    }

    public byte[] ToBytes() =>
        Write(new WireWriter().U8(Version).Fixed(Key.ToByteArray(bigEndian: true)).U64(Policy).Time(Expires), Input)
            .Bytes(Request.Span)
            .ToArray();
}
