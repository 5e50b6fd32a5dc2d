using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>Who asks for a signature under rules: an approved request, or a client's own call. Both verified.</summary>
/// <param name="Document">The hash of the request or call.</param>
/// <param name="Approvers">The administrators who approved the request; their number is up to the rules.</param>
/// <param name="Caller">The client whose call it is; null for a request.</param>
internal sealed record RuleAsker(Hash256 Document, ImmutableArray<PolicyAdmin> Approvers, RoleCertificate? Caller = null)
{
    /// <summary>True where the request was made under an earlier policy.</summary>
    public bool IsKept { get; init; }

    /// <summary>The screeners whose clearances count, by name.</summary>
    public ImmutableArray<string> ClearedBy { get; init; } = [];

    /// <summary>The hash of the sheet that they have cleared.</summary>
    public Hash256 Sheet { get; init; }

    /// <summary>The name of the client whose call it is, also where no permit of the rules can name it.</summary>
    public string? Client { get; init; } = Caller?.Identity.Name;

    /// <summary>All clients on whose word the key would sign.</summary>
    public IEnumerable<string> Clients => Client is null ? ClearedBy : ClearedBy.Add(Client);

    /// <inheritdoc cref="PaymentWish.Ticket"/>
    public Hash256 Ticket { get; init; }

    /// <summary>The holders who sign together; it matters only for a shared key.</summary>
    public ImmutableArray<NodeId> Signers { get; init; } = [];
}
