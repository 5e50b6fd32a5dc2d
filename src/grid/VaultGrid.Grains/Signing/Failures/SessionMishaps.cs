namespace VaultGrid.Grains.Signing;

/// <summary>Reads a failure in the form that journals have it.</summary>
internal static class SessionMishaps
{
    /// <summary>Null for a code that only a newer enclave knows.</summary>
    public static RefusalCode? KnownCode(this SessionMishap failure) => RefusalCodes.TryParse(failure.Code, out var code) ? code : null;

    /// <summary>True where a sound node refuses like this: the call is at fault, or a limit is reached.</summary>
    public static bool IsRightful(this SessionMishap failure) =>
        failure.KnownCode() is { } code && (code.IsFinal() || code.Cause() == RefusalCause.Limit);

    /// <summary>The node doesn't say whose certificate it refuses: the caller's, an approver's or another signer's.</summary>
    public static bool IsAboutCertificate(this SessionMishap failure) => RefusalCodes.IsAboutCertificate(failure.Code);

    /// <summary>The failure as the caller gets it.</summary>
    public static Refusal ToRefusal(this SessionMishap failure) =>
        new(failure.KnownCode() ?? RefusalCode.GridUnavailable, $"node {failure.Node}: {failure.Why}");
}
