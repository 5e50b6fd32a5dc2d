namespace VaultGrid.Client;

/// <summary>A removed payee, whom holders refuse although the policy still lists them. Only the proof can be verified.</summary>
/// <param name="Payee">The address.</param>
/// <param name="Since">When this grid learned of it.</param>
/// <param name="Lacking">The holders that lack it, or don't answer.</param>
/// <param name="Proof">The quorum's approvals, as <see cref="KeyFreeze.ToString"/> writes them.</param>
public sealed record RemovalStatus(string Payee, DateTimeOffset Since, IReadOnlyList<NodeId> Lacking, string Proof)
{
    /// <summary>Null for a proof that can't be read. Nothing is verified.</summary>
    public KeyFreeze? ToFreeze() => KeyFreeze.TryParse(Proof, out var freeze) && freeze.Mark.Payee == Payee ? freeze : null;
}
