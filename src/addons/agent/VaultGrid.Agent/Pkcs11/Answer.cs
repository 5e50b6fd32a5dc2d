using System.Security.Cryptography;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>The answer to one request. A plaintext stays in locked memory until it is sent.</summary>
internal sealed record Answer(ReturnValue Result, ReadOnlyMemory<byte> Output = default, SecretBytes? Plaintext = null) : IDisposable
{
    public static implicit operator Answer(ReturnValue result) => new(result);

    /// <summary>Sends it in one piece, which wakes the module's thread once.</summary>
    public async Task SendAsync(Stream stream, CancellationToken cancellationToken)
    {
        var length = Plaintext?.Length ?? Output.Length;
        var bytes = GC.AllocateUninitializedArray<byte>(AnswerHeader.Length + length, pinned: Plaintext is not null);
        try
        {
            new AnswerHeader(Result, length).Write(bytes);
            Output.CopyTo(bytes.AsMemory(AnswerHeader.Length));
            Plaintext?.CopyTo(bytes.AsSpan(AnswerHeader.Length));
            await stream.WriteAsync(bytes, cancellationToken);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }

    public void Dispose() => Plaintext?.Dispose();
}
