namespace VaultGrid.Client.Grains;

/// <summary>Rights, as a caller is told them.</summary>
internal static class RightsMapping
{
    public static string State(RightsInForce inForce) =>
        inForce switch
        {
            { Document.Number: > 0 } => "approved",
            { Document: not null } => "founded",
            { IsOpen: true } => "open",
            _ => "closed",
        };

    public static Outcome<RightsStatus> Status(Access access, ClusterId? approving)
    {
        var document = access.InForce.Document;
        return new RightsStatus(
            State(access.InForce),
            [.. access.Rights.Grants.Select(grant => grant.ToString())],
            document?.Number ?? 0,
            document is { Number: > 0 } ? document.Hash() : null,
            approving,
            document is not null && access.SeesAll ? document.ToUtf8() : default(ReadOnlyMemory<byte>?)
        );
    }
}
