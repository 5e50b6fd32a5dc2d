namespace VaultGrid.Model;

/// <summary>How the quorum of a key whose deposits are screened lets it spend what nobody has judged.</summary>
public static class ScreeningWaiver
{
    /// <summary>Begins the purpose of such a request, which approvers sign.</summary>
    public const string Prefix = "unscreened:";

    /// <summary>What its approvers are told. They take any other purpose for a mere remark.</summary>
    public static string Warning =>
        $"UNSCREENED: a purpose that begins with '{Prefix}' waives the screening of deposits. This may spend funds that nobody has judged, "
        + "and held deposits may leave through an allowance, a delegation, a digest, or what is signed for later nonces";

    /// <summary>True where a request asks for it.</summary>
    public static bool IsIn(Request request) => request is SignRequest && request.Purpose.StartsWith(Prefix, StringComparison.Ordinal);
}
