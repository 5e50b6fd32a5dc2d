using System.Text;

namespace VaultGrid.Model;

/// <summary>
/// The bytes that a rejection signs: <c>"VaultGrid/v1/reject" ‖ 0x00 ‖ SHA-256(request) ‖ SHA-256(reason in UTF-8)</c>.
/// </summary>
public static class RejectionStatement
{
    /// <summary>Builds the statement for a request's hash and a reason.</summary>
    public static byte[] For(Hash256 request, string reason) =>
        Tagged.Statement("reject", [.. request.ToArray(), .. Hash256.Sha256(Encoding.UTF8.GetBytes(reason)).ToArray()]);
}
