namespace VaultGrid.Node;

/// <summary>What an order came to: the answer, what it counts as, and what the audit log says of it.</summary>
internal sealed record Served(byte[] Answer, Meter Meter = default, string Remark = "");
