namespace VaultGrid.Agent.Kms;

/// <summary>
/// An error by its name in AWS's service model. SDKs repeat a call after <c>ThrottlingException</c> and after a status from 500, and
/// after nothing else.
/// </summary>
internal sealed record KmsError(string Type, string Message, int Status = 400)
{
    public static KmsError DryRun { get; } = new("DryRunOperationException", "the request is well-formed, and DryRun is set");

    public static KmsError Validation(string message) => new("ValidationException", message);

    public static KmsError Serialization(string message) => new("SerializationException", message);

    public static KmsError AccessDenied(string message) => new("AccessDeniedException", message);

    public static KmsError NotFound(string message) => new("NotFoundException", message);

    public static KmsError InvalidKeyUsage(string message) => new("InvalidKeyUsageException", message);

    public static KmsError InvalidCiphertext(string message) => new("InvalidCiphertextException", message);

    /// <summary>Translates a refusal of the grid or the SDK. The message begins with its code.</summary>
    public static KmsError Of(Refusal refusal)
    {
        var message = $"{refusal.Code.Name()}: {refusal.Detail}";
        return refusal.Code switch
        {
            RefusalCode.CallerRate or RefusalCode.GridOverloaded or RefusalCode.EnclaveBusy => new("ThrottlingException", message),
            RefusalCode.KeyUnknown or RefusalCode.DomainUnknown => NotFound(message),
            RefusalCode.InputMalformed or RefusalCode.InputTooLarge => Validation(message),
            RefusalCode.InputUnsupported or RefusalCode.PolicyAlgorithm or RefusalCode.DomainUse => InvalidKeyUsage(message),
            RefusalCode.CallDenied
            or RefusalCode.CallerRefused
            or RefusalCode.CallerUnauthenticated
            or RefusalCode.PolicyRules
            or RefusalCode.PolicyWaiting
            or RefusalCode.ScreeningWaits
            or RefusalCode.ScreeningHeld
            or RefusalCode.KeyFrozen
            or RefusalCode.ScreeningRefused
            or RefusalCode.RequestRejected
            or RefusalCode.PolicyPath
            or RefusalCode.CertificateExpired
            or RefusalCode.CertificateRevoked => AccessDenied(message),

            // The next try may reach another node, or another relay.
            RefusalCode.EnclaveFault => new("KMSInternalException", message, 500),
            var code when code.IsRetriable() || code.IsNodeLocal() => new("DependencyTimeoutException", message, 503),
            _ => new("KMSInvalidStateException", message),
        };
    }
}
