namespace VaultGrid.Enclave;

/// <summary>Encrypts the result of one call to its caller. Any thread.</summary>
/// <param name="sessions">The enclave's session keys.</param>
/// <param name="identity">The enclave's identity.</param>
/// <param name="call">The call, admitted.</param>
/// <param name="body">Its body's bytes.</param>
internal sealed class CallAnswer(SessionKeys sessions, DeviceIdentity identity, AdmittedCall call, ReadOnlyMemory<byte> body)
{
    /// <summary>An answer that proves who wrote it, and with which master key.</summary>
    public byte[] Authenticated(uint master, SecretBytes result)
    {
        var session = sessions.Current(identity);
        if (!session.TryHold(out var held))
            throw new InvalidOperationException("The current session key is kept for another hour.");
        using (held)
        {
            var sealedResult = AuthenticatedAnswer.Seal(held.Value, call.AnswerKey, body.Span, master, result);
            return new AuthenticatedAnswer(session.Statement.ToBytes(), session.Statement.Signature, sealedResult).ToBytes();
        }
    }

    /// <summary>An answer for older clients, which anybody could have written.</summary>
    public byte[] Anonymous(SecretBytes result) => SealedBox.Seal(call.AnswerKey, CallSecrets.InAnswer(body.Span), [], result);
}
