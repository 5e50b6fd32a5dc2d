using System.Diagnostics.CodeAnalysis;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Sites;

/// <summary>An enclave that other sites call, with what the parts of its <see cref="SiteGate"/> share.</summary>
internal sealed record GuardedEnclave(
    IEnclavePort Port,
    OtherSites Sites,
    SitePlaces Places,
    GridGrainOptions Options,
    SiteInstruments Instruments,
    TimeProvider Time
)
{
    public delegate T BodyReader<out T>(ref WireReader reader);

    public static Refusal Malformed(EnclaveMessage message) =>
        new(RefusalCode.InputMalformed, $"the body is no call of kind {(EnclaveCallKind)message.Kind}");

    /// <summary>Decodes a body as the enclave will, to its last byte.</summary>
    public static bool TryOpen<T>(ReadOnlyMemory<byte> body, BodyReader<T> read, [NotNullWhen(true)] out T? value)
        where T : class
    {
        var reader = new WireReader(body.Span);
        var opened = read(ref reader);
        value = reader.End("a call", out _) ? opened : null;
        return value is not null;
    }

    /// <summary>The hash with which a call begins that is about one key, session or ceremony.</summary>
    public static Hash256 SubjectOf(EnclaveMessage message) =>
        message.Body.Length >= Hash256.Length ? new Hash256(message.Body.Span[..Hash256.Length]) : default;

    public Task<Outcome<ReadOnlyMemory<byte>>> SendAsync(EnclaveMessage message, CancellationToken cancellationToken) =>
        Port.CallAsync((EnclaveCallKind)message.Kind, message.Body, cancellationToken);
}
